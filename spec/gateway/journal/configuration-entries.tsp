namespace Diminuendo;

/**
 * Entries about data in the configuration store: settings, projects, skills, devices, preferences, and entries of `config/*`. Their subject is the
 * path of the data, for example `settings/{key}` or `projects/{projectId}`.
 */
@journalEntries
model ConfigurationEntries {
  /** A setting of the tenant was changed. */
  `setting.changed`: ConfigurationData;

  /** A setting of the tenant was deleted. */
  `setting.deleted`: ConfigurationData;

  /** A project was created or changed. */
  `project.changed`: ConfigurationData;

  /** A project was deleted. */
  `project.deleted`: ConfigurationData;

  /** A skill was uploaded, replaced, or enabled or disabled for the tenant. */
  `skill.changed`: ConfigurationData;

  /** A skill was deleted. */
  `skill.deleted`: ConfigurationData;

  /** A device was registered or changed. */
  `device.changed`: ConfigurationData;

  /** A device was deleted. */
  `device.deleted`: ConfigurationData;

  /** Another entry was changed, for example a preference. */
  `configuration.changed`: ConfigurationData;

  /** Another entry was deleted, or has expired. */
  `configuration.deleted`: ConfigurationData;

  /** Changes are missing: the configuration store had removed them before the gateway could record them. */
  `configuration.skipped`: {
    /** Revision of the last change that was recorded. */
    afterRevision: Count;

    /** Revision of the last change that is missing. */
    untilRevision: Count;
  };
}

/** Data of entries about data in the configuration store. */
model ConfigurationData {
  /** Version after the change; 1 if the data is new. */
  version: Count;

  /** Revision of the configuration store. */
  revision: Count;
}
