/**
 * With some versions of npm, PowerShell drops the `--` in `npm test -- raft-node --seed 7`. npm then takes the option for
 * itself, and the script gets `raft-node 7` and `npm_config_seed=true`.
 */

export interface RestorableOption {
  readonly type: 'boolean' | 'string';
  /** The value's placeholder. Square brackets mean that the value is optional. */
  readonly placeholder?: string;
  /** Tells the value from the command's other arguments. The default matches a whole number. */
  readonly pattern?: RegExp;
}

/**
 * Returns the arguments with the options that npm took for itself, and removes those from `env`, so that child
 * processes don't inherit them.
 *
 * @throws Error that says what to type, if it's unclear which argument is an option's value
 */
export function restoreNpmOptions(
  options: Readonly<Record<string, RestorableOption>>,
  args: readonly string[],
  env = process.env,
): string[] {
  const restored: string[] = [];
  const rest = [...args];
  for (const [name, { type, placeholder, pattern = /^\d+$/ }] of Object.entries(options)) {
    const flag = name.length === 1 ? `-${name}` : `--${name}`;
    const variable = `npm_config_${name.replace(/^no-/, '').replaceAll('-', '_')}`;
    const value = env[variable];
    delete env[variable];
    if (value === undefined || args.some((arg) => arg.split('=')[0] === flag)) continue;
    if (type === 'boolean' || placeholder?.startsWith('[')) {
      // npm writes false as an empty string.
      if (value === (name.startsWith('no-') ? '' : 'true')) restored.push(flag);
    } else if (/^true$/m.test(value)) {
      const [candidate, ...others] = args.filter((arg) => pattern.test(arg));
      if (candidate === undefined || others.length > 0 || !rest.includes(candidate))
        throw new Error(
          `npm took ${flag} as its own option, and its value is unclear. Put -- before the arguments and, in PowerShell, type npm.cmd instead of npm.`,
        );
      restored.push(flag, ...rest.splice(rest.indexOf(candidate), 1));
    } else if (value !== '') restored.push(...value.split('\n\n').flatMap((each) => [flag, each]));
  }
  return [...rest, ...restored];
}
