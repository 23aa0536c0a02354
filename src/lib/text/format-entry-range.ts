/** Formats a range of log indexes: `entry 4`, `entries 4 and 5`, `entries 4 to 6`. */
export const formatEntryRange = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;
