/**
 * A 32-bit hash of a text (FNV-1a over its UTF-16 units). Different hashes prove that two runs differ; equal hashes do not prove that they
 * are the same.
 */
export const hash32 = (text: string, from = 0x811c9dc5): number => {
  let hash = from;
  for (let index = 0; index < text.length; index++) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  }
  return hash >>> 0;
};
