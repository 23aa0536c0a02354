/** The smallest number that is more than half of the group. Any two majorities share a member. */
export const majorityOf = (members: number): number => Math.floor(members / 2) + 1;
