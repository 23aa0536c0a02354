/** Keeps the attribute that active-path.entry.ts has set up to date, after a switch in any tab or in the terminal. */
import type { ClientModule } from '@docusaurus/types';
import { beginCoreModule, readActivePath, syncActivePath } from '../features/course/active-path.ts';
import { coreModulePath } from '../features/course/core-module-constants.ts';
import { subscribeToProgress } from '../features/progress/subscribe-to-progress.ts';
import { canonicalPath } from '../lib/text/canonical-path.ts';

if (typeof document !== 'undefined') {
  subscribeToProgress(() => {
    const { dataset } = document.documentElement;
    const path = readActivePath();
    if (path === undefined) delete dataset['path'];
    else if (dataset['path'] !== path) dataset['path'] = path;
  });
  syncActivePath();
  addEventListener('focus', () => syncActivePath());
}

export const onRouteDidUpdate: ClientModule['onRouteDidUpdate'] = ({ location }) => {
  if (canonicalPath(location.pathname).endsWith(coreModulePath)) beginCoreModule();
};
