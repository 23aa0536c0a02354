/** The page that introduces the core module, below the base path. */
export const corePath = '/core-module/';

/** The name of the setting that makes Previous and Next follow the core module. Opening its page turns it on. */
export const coreSetting = 'core-module';
