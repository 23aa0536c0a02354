type UpdateMode = 'on-query' | 'sync' | 'async';
const updateMode = 'async' as UpdateMode;

if (!['on-query', 'sync', 'async'].includes(updateMode))
  throw new Error("Set updateMode to 'on-query', 'sync' or 'async'.");

// One process and one database. The read model counts users per city.
const users = new Map([
  ['ana', 'Berlin'],
  ['bob', 'Paris'],
  ['cem', 'Paris'],
]);
const usersPerCity: Record<string, number> = { Berlin: 1, Paris: 2 };
const pending: (() => void)[] = [];
const rowsTouched = { command: 0, queries: 0, background: 0 };

function changeAddress(user: string, to: string): void {
  const from = users.get(user)!;
  users.set(user, to);
  rowsTouched.command += 1;

  // An incremental update changes only the two affected rows.
  const project = (source: 'command' | 'background') => {
    usersPerCity[from]! -= 1;
    usersPerCity[to] = (usersPerCity[to] ?? 0) + 1;
    rowsTouched[source] += 2;
  };
  if (updateMode === 'sync') project('command');
  if (updateMode === 'async') pending.push(() => project('background'));
}

function countUsersIn(city: string): number {
  if (updateMode === 'on-query') {
    rowsTouched.queries += users.size;
    return [...users.values()].filter((each) => each === city).length;
  }
  rowsTouched.queries += 1;
  return usersPerCity[city] ?? 0;
}

changeAddress('ana', 'Bonn');
console.log('In Bonn, right after the move:', countUsersIn('Bonn'));
for (const update of pending) update();
const later = [1, 2, 3].map(() => countUsersIn('Bonn'));
console.log('In Bonn, three later queries:', later.join(', '));
console.log('Rows touched:', JSON.stringify(rowsTouched));
