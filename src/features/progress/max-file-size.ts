/** The largest progress or team file that a page reads, in bytes. A learner's history is limited to far less. */
export const maxFileSize = 20_000_000;
