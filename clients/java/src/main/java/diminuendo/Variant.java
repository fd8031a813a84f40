package diminuendo;

import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Declares a member of a generated union. */
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(Variant.All.class)
public @interface Variant {
  /** The record of the member. */
  Class<?> type();

  /** A field by which the member is recognized. */
  String field();

  /** The value of that field; empty if its presence suffices. */
  String value();

  /** Declares all members. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface All {
    /** The members. */
    Variant[] value();
  }
}
