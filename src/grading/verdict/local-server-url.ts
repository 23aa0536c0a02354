/**
 * The default URL of `npm start`. Links must use exactly this host: http://127.0.0.1:3000 is a different
 * origin, whose storage doesn't contain the learner's code.
 */
export const defaultLocalServerUrl = 'http://localhost:3000';

/** The name of the `<meta>` that `npm start` and `npm run dev` add to each page. */
export const localServerMetaName = 'lockstep-disk';
