import { foldText } from "../../../core/storage/fold-text.ts";

/** Returns a function that is one expression. Unlike one in the language SQL, it is planned once for each backend. */
function pure(signature: string, type: string, expression: string): string {
  return `CREATE FUNCTION ${signature} RETURNS ${type} LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN RETURN ${expression}; END $$;`;
}

const SCALARS = `
  CREATE FUNCTION max(a bigint, b bigint) RETURNS bigint IMMUTABLE RETURN CASE WHEN a >= b THEN a WHEN a < b THEN b END;
  CREATE FUNCTION min(a bigint, b bigint) RETURNS bigint IMMUTABLE RETURN CASE WHEN a <= b THEN a WHEN a > b THEN b END;
  CREATE FUNCTION instr(whole text, part text) RETURNS integer IMMUTABLE RETURN strpos(whole, part);
  CREATE FUNCTION unixepoch() RETURNS bigint STABLE RETURN floor(extract(epoch FROM statement_timestamp()));`;

/** The characters of `toStoredText`. No stored text has a letter after `MARK`. */
const NUL = "\ufdd0";
const MARK = "\ufdd1";
const REPLACEMENT = "\ufffd";

/**
 * PostgreSQL cannot take JSON apart that has NUL or a lone surrogate anywhere, so their escapes are masked meanwhile. `JSON.stringify`
 * escapes no other surrogates. The type `json`, unlike `jsonb`, keeps the text of values and the order of keys.
 */
const MASKS = String.raw`
  CREATE FUNCTION masked_json(document text) RETURNS json IMMUTABLE RETURN
    replace(replace(replace(replace(document, E'\\\\', '${MARK}b'), E'\\u0000', '${MARK}n'), E'\\ud', '${MARK}s'), '${MARK}b', E'\\\\')::json;
  CREATE FUNCTION unmasked_json(document text) RETURNS text IMMUTABLE RETURN
    replace(replace(document, '${MARK}n', E'\\u0000'), '${MARK}s', E'\\ud');
  CREATE FUNCTION unmasked_value(item json) RETURNS text IMMUTABLE RETURN CASE json_typeof(item)
    WHEN 'string' THEN regexp_replace(replace(item #>> '{}', '${MARK}n', '${NUL}'), '${MARK}s...', '${REPLACEMENT}', 'g')
    WHEN 'boolean' THEN item::text::boolean::integer::text
    ELSE unmasked_json(item #>> '{}') END;
  CREATE FUNCTION json_quote(item text) RETURNS text STABLE RETURN coalesce(replace(to_json(item)::text, '${NUL}', E'\\u0000'), 'null');`;

/** Values are texts, also numbers. A path is a key or `$.a.b`. `json_each` takes arrays. */
const JSON_READERS = `
  CREATE FUNCTION json_extract(document text, path text) RETURNS text LANGUAGE plpgsql IMMUTABLE STRICT AS $$
    DECLARE item json := masked_json(document) #> string_to_array(ltrim(path, '$.'), '.');
    BEGIN RETURN unmasked_value(item); END $$;
  CREATE OPERATOR ->> (LEFTARG = text, RIGHTARG = text, FUNCTION = json_extract);
  CREATE FUNCTION json_array_length(document text) RETURNS integer IMMUTABLE RETURN json_array_length(masked_json(document));
  CREATE FUNCTION json_each(document text) RETURNS TABLE (key bigint, value text) LANGUAGE plpgsql IMMUTABLE STRICT ROWS 1 AS $$ BEGIN
    RETURN QUERY SELECT place - 1, unmasked_value(item) FROM json_array_elements(masked_json(document)) WITH ORDINALITY AS items (item, place);
  END $$;`;

/** `changed_json` sets the member `$.a`, or removes it if `item` is null. Of an array it removes `$[0]` or appends `$[#]`. */
const JSON_WRITERS = `
  CREATE FUNCTION changed_json(document text, path text, item text, adds boolean) RETURNS text LANGUAGE plpgsql IMMUTABLE AS $$
  DECLARE
    whole json := masked_json(document);
    wanted text := substr(path, 3);
    parts text[];
  BEGIN
    IF whole IS NULL THEN RETURN NULL; END IF;
    IF path = (CASE WHEN item IS NULL THEN '$[0]' ELSE '$[#]' END) THEN
      parts := ARRAY(SELECT json_array_elements(whole)::text);
      RETURN unmasked_json('[' || array_to_string(CASE WHEN item IS NULL THEN parts[2:] ELSE parts || item END, ',') || ']');
    END IF;
    IF path !~ '^[$][.][[:alnum:]_]+$' THEN RAISE feature_not_supported USING MESSAGE = 'Unsupported JSON path ' || path; END IF;
    parts := ARRAY(SELECT to_json(key)::text || ':' || CASE key WHEN wanted THEN item ELSE value::text END FROM json_each(whole));
    IF adds AND whole -> wanted IS NULL THEN parts := parts || (json_quote(wanted) || ':' || item); END IF;
    RETURN unmasked_json('{' || array_to_string(parts, ',') || '}');
  END $$;
  ${pure("json_remove(document text, path text)", "text", "changed_json(document, path, NULL, false)")}
  ${pure("json_replace(document text, path text, item json)", "text", "changed_json(document, path, coalesce(item::text, 'null'), false)")}
  ${pure("json_set(document text, path text, item json)", "text", "changed_json(document, path, coalesce(item::text, 'null'), true)")}
  ${pure("json_set(document text, path text, item text)", "text", "changed_json(document, path, json_quote(item), true)")}`;

/** The ranges of Unicode with letters that have a case, or with accents. */
const FOLDED_RANGES: readonly (readonly [first: number, last: number])[] = [
  [0x41, 0x2dff],
  [0xa640, 0xabbf],
  [0xfe20, 0xfe2f],
  [0x10400, 0x10dff],
  [0x118a0, 0x118ff],
  [0x16e40, 0x16edf],
  [0x1e900, 0x1e95f],
];

/** Returns the result of `foldText` for each decomposed character that it changes, as JSON. `lower` would depend on the locale. */
function foldedCharacters(): string {
  const ranges = FOLDED_RANGES.map(([first, last]) =>
    String.fromCodePoint(...Array.from({ length: last - first + 1 }, (_, at) => first + at)),
  );
  const candidates = ranges.join("").match(/[\p{Changes_When_Casemapped}\p{M}\p{Script=Hebrew}]/gu) ?? [];
  const pairs = candidates.filter((one) => one.normalize("NFKD") === one).map((one) => [one, foldText(one)]);
  return JSON.stringify(Object.fromEntries(pairs.filter(([one, folded]) => one !== folded)));
}

/** Applies `foldText` to the variable `whole`. */
export const FOLD_WHOLE = `IF octet_length(whole) = length(whole) THEN
      whole := lower(whole COLLATE "C");
    ELSE
      SELECT string_agg(coalesce('${foldedCharacters()}'::jsonb ->> one, one), '') INTO whole
      FROM string_to_table(normalize(whole, NFKD), NULL) AS one;
    END IF;`;

const CONTAINS_WORDS = String.raw`
  CREATE FUNCTION contains_words(whole text, words text) RETURNS boolean LANGUAGE plpgsql IMMUTABLE STRICT AS $$
  DECLARE
    word text;
  BEGIN
    ${FOLD_WHOLE}
    FOREACH word IN ARRAY regexp_split_to_array(words, E'[\t-\r \u1680\u2028\u2029\ufeff]') LOOP
      IF strpos(whole, word) = 0 THEN RETURN false; END IF;
    END LOOP;
    RETURN true;
  END $$;`;

/** The functions of SQLite that the statements of registries use. */
export const SQLITE_FUNCTIONS = [SCALARS, MASKS, JSON_READERS, JSON_WRITERS, CONTAINS_WORDS].join("\n");
