/**
 * Escapes a malformed URL hash, such as one that was edited by hand. Docusaurus decodes the hash on every
 * navigation, and would crash. This is a client module because it must run before the router.
 */
if (typeof window !== 'undefined') {
  addEventListener('popstate', () => {
    const { pathname, search, hash } = location;
    if (!isDecodable(hash))
      history.replaceState(history.state, '', pathname + search + hash.replaceAll('%', '%25'));
  });
}

function isDecodable(text: string): boolean {
  try {
    decodeURIComponent(text);
    return true;
  } catch {
    return false;
  }
}
