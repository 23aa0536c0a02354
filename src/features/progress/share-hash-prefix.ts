/** The beginning of the hash in a share link. Every lesson looks for it, and loads share-example-link.ts only if it is there. */
export const shareHashPrefix = '#code=';

export const isShareHash = (hash: string) => hash.startsWith(shareHashPrefix);
