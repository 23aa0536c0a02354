import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, resolve } from 'node:path';
import { chromium, type Browser, type LaunchOptions } from '@playwright/test';

/**
 * Returns the path of the browser that CHROMIUM names, or else of the first Chromium, Chrome or Edge on the PATH
 * or in its usual folder.
 *
 * @throws Error if there is none
 */
export function findChromium(): string {
  const configured = process.env['CHROMIUM'];
  const names = configured
    ? [configured]
    : ['chromium', 'chromium-browser', 'google-chrome', 'microsoft-edge', ...usualPaths()];
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  const path = names.flatMap((name) => folders.map((folder) => resolve(folder, name))).find(existsSync);
  if (path) return path;
  throw new Error(
    configured
      ? `CHROMIUM is set to ${configured}, which doesn’t exist. Set it to the absolute path of Chromium, Chrome or Edge.`
      : 'No Chromium, Chrome or Edge was found. Install one (on Debian: apt-get install chromium), or set CHROMIUM to its path.',
  );
}

/** On Windows and macOS, the installers don't add a browser to the PATH. */
function usualPaths(): string[] {
  const windowsFolders = ['ProgramFiles', 'ProgramFiles(x86)', 'LOCALAPPDATA'].flatMap(
    (name) => process.env[name] ?? [],
  );
  return [
    ...[
      'Chromium/Application/chrome.exe',
      'Google/Chrome/Application/chrome.exe',
      'Microsoft/Edge/Application/msedge.exe',
    ].flatMap((file) => windowsFolders.map((folder) => `${folder}/${file}`)),
    ...['Chromium', 'Google Chrome', 'Microsoft Edge'].flatMap((name) =>
      ['', homedir()].map((folder) => `${folder}/Applications/${name}.app/Contents/MacOS/${name}`),
    ),
  ];
}

/** Debian's `chromium-headless-shell`, if it's installed next to Chromium. It has no window, so it opens pages faster. */
export const findHeadlessShell = (): string | undefined =>
  [`${findChromium()}-headless-shell`].find(existsSync);

/**
 * Chromium uses only the last `--disable-features`, so this list repeats Playwright's. The first three are ours: pages
 * that Chromium loads for the address bar of every window, which takes most of a second.
 */
const disabledFeatures = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'PreloadTopChromeWebUI',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'PreconnectToSearch',
];

const commonArguments = [
  '--disable-gpu',
  `--disable-features=${disabledFeatures.join()}`,
  // On a slow connection, Docusaurus doesn't prefetch the pages behind visible links: dozens of scripts per visit.
  '--force-effective-connection-type=2G',
];

/**
 * The options for a test's browser.
 *
 * On a busy machine, Chromium 156 can stop painting any page that scrolls. It rasterizes off-screen tiles in
 * best-effort tasks. If a frame comes to depend on such a task, and that task's worker then yields to other work,
 * nothing wakes the worker that finishes the frame (`Run` in cc/raster/categorized_worker_pool.cc). Without
 * best-effort tasks, a tile is rasterized when it becomes visible.
 */
export const launchOptions = (executablePath = findChromium()): LaunchOptions => ({
  executablePath,
  args: [...commonArguments, '--disable-best-effort-tasks'],
});

/** Starts Chromium for a script or a benchmark. It keeps best-effort tasks, which a reader's browser runs too. */
export const launchChromium = (): Promise<Browser> =>
  chromium.launch({ executablePath: findChromium(), args: commonArguments });
