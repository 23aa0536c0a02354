/**
 * Where `npm start` shows the site if nobody chooses another port. It has no other name on the learner's machine: for a browser,
 * http://127.0.0.1:3000 is another site, with another storage, in which a link does not find the learner's code.
 */
export const usualSite = 'http://localhost:3000';
