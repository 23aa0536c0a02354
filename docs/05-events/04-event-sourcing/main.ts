const replayUpTo = Infinity; // a position in the log

type UserEvent =
  | { type: 'UserCreated'; user: string; city: string }
  | { type: 'UserMoved'; user: string; city: string }
  | { type: 'UserDeleted'; user: string };

type Users = Record<string, string>; // user → city

function evolve(users: Users, event: UserEvent): Users {
  if (event.type !== 'UserDeleted')
    return { ...users, [event.user]: event.city };
  const others = { ...users }; // a copy
  delete others[event.user];
  return others;
}

const eventLog: UserEvent[] = []; // the source of truth
let state: Users = {}; // derived from the log

function append(event: UserEvent): void {
  eventLog.push(event);
  state = evolve(state, event);
  console.log(eventLog.length, JSON.stringify(event));
}

append({ type: 'UserCreated', user: 'ana', city: 'Berlin' });
append({ type: 'UserCreated', user: 'cem', city: 'Kassel' });
append({ type: 'UserMoved', user: 'ana', city: 'Bonn' });
append({ type: 'UserDeleted', user: 'cem' });
console.log('Live state:   ', JSON.stringify(state));

// After a crash, only the log is left.
const rebuilt = eventLog.slice(0, replayUpTo).reduce(evolve, {});
console.log('Rebuilt state:', JSON.stringify(rebuilt));
