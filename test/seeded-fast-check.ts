import fc from '../node_modules/fast-check/lib/fast-check.js';

/** A fixed seed makes property tests reproducible, so they can't fail at random on an unrelated change. */
fc.configureGlobal({ seed: 1 });

export * from '../node_modules/fast-check/lib/fast-check.js';
export default fc;
