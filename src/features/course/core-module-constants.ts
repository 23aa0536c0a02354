/** The core module's own pages, relative to the base URL. */
export const coreModulePath = '/core-module/';
export const coreReviewPath = '/core-module/review/';
export const coreFinishPath = '/core-module/finish/';

/**
 * The name of the setting that says whether the learner follows the core module or the full course. It's unset until
 * they first open the module's overview, which turns it on.
 */
export const coreModuleSettingName = 'core-module';
