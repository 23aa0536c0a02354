/** The bank account command with this ID, which is the same in every run. Command 0 opens the account. */
export function accountCommandOf(id: number): unknown {
  if (id === 0) return { kind: 'open' };
  const hash = Math.imul(id, 0x9e3779b1) >>> 0;
  return hash % 5 < 3
    ? { kind: 'deposit', cents: 1 + ((hash >>> 8) % 500) }
    : { kind: 'withdraw', cents: 1 + ((hash >>> 8) % 700) };
}

export const accountCommands = (count: number): readonly unknown[] =>
  Array.from({ length: count }, (_, id) => accountCommandOf(id));
