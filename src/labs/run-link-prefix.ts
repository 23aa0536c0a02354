/** The prefix of the URL fragment that opens a lab run's timeline. The engine's name follows it. */
export const labRunHashPrefix = '#lab-';
