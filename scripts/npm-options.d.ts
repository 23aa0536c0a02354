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
  env?: NodeJS.ProcessEnv,
): string[];
