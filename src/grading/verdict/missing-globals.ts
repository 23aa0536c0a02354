const noPage = 'This code runs outside the page: it has no document, no window and no storage.';
const noNetwork = 'This code has no network access. Pass in the data that it needs.';
const nodeOnly = ['process', 'Buffer', 'global', 'setImmediate', 'clearImmediate', '__dirname', '__filename'];
const explanations: Readonly<Record<string, string>> = {
  document: noPage,
  window: noPage,
  parent: noPage,
  localStorage: noPage,
  sessionStorage: noPage,
  indexedDB: noPage,
  postMessage: 'This code cannot post messages to the page.',
  alert: noPage,
  location: noPage,
  navigator: noPage,
  fetch: noNetwork,
  Request: noNetwork,
  Response: noNetwork,
  XMLHttpRequest: noNetwork,
  WebSocket: noNetwork,
  ...Object.fromEntries(
    nodeOnly.map((name) => [
      name,
      `This code also runs in the browser, where Node’s ${name} does not exist.`,
    ]),
  ),
  require: 'This course uses ES modules. Use import instead.',
  module: 'This course uses ES modules. Use export instead.',
  exports: 'This course uses ES modules. Use export instead.',
};

/** Explains why a familiar global isn't available to learners' code. Returns undefined for other names. */
export const explainMissingGlobal = (name: string | undefined): string | undefined =>
  name !== undefined && Object.hasOwn(explanations, name) ? explanations[name] : undefined;
