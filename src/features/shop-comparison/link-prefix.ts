/**
 * The hash prefix of a link to the comparison. It has its own module, so that the lesson can check for it
 * without loading the rest.
 */
export const shopHashPrefix = '#shop=';
