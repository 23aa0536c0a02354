/**
 * The default URL of `npm start`. Links must use exactly this host: http://127.0.0.1:3000 is a different
 * origin, whose storage doesn't contain the learner's code.
 */
export const defaultLocalServerUrl = 'http://localhost:3000';
