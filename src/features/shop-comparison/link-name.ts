/**
 * The beginning of the hash in a link to a setting of the comparison. The lesson looks for it, and loads the rest
 * only if it is there.
 */
export const shopHashPrefix = '#shop=';
