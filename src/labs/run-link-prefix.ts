/** The prefix of the URL fragment that opens a lab run's diagram. The engine's name follows it. */
export const labRunHashPrefix = '#lab-';
