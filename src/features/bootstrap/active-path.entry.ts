/**
 * An inline script at the start of every page's body. It tells CSS which path is active before the first paint (see
 * src/css/path.css). It also begins the core module, because a reader can leave the overview before hydration.
 */
import { canonicalPath } from '../../lib/text/canonical-path.ts';
import { coreModulePath, coreModuleSettingName } from '../course/core-module-constants.ts';
import { storeKeyPrefix } from '../progress/versioned-store.ts';

try {
  const key = `${storeKeyPrefix}setting:${coreModuleSettingName}`;
  if (localStorage.getItem(key) === null && canonicalPath(location.pathname).endsWith(coreModulePath))
    localStorage.setItem(key, 'true');
  const setting = localStorage.getItem(key);
  if (setting !== null) document.documentElement.dataset['path'] = setting === 'true' ? 'core' : 'full';
} catch {
  // Storage is forbidden or full, so the page shows the full course.
}
