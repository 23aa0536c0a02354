/** The path of the core module's introduction, relative to the base URL. */
export const coreModulePath = '/core-module/';

/** The name of the setting that makes Previous and Next follow the core module. Opening its page turns it on. */
export const coreModuleSettingName = 'core-module';
