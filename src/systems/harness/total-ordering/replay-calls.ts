import { dedupeFallbackReports, requireSynchronous, withReferenceFallback } from '../reference-fallback.ts';

export type MethodCall = readonly [method: string, ...inputs: unknown[]];

type Methods = Record<string, (...inputs: unknown[]) => unknown>;

/**
 * Lets a simulated node use a learner's class. A node's state must be plain data, so the node keeps the calls
 * that it has made instead of an instance. The class can then have any fields.
 *
 * @returns a function that makes these calls on a new instance, and returns the result of the last one
 */
export function createReplayer(
  learnerClass: unknown,
  Reference: new (...inputs: never[]) => object,
  onFallback: (name: string) => void,
): <Result>(calls: readonly MethodCall[], constructorInputs?: readonly unknown[]) => Result {
  const report = dedupeFallbackReports(onFallback);
  return <Result>(calls: readonly MethodCall[], constructorInputs: readonly unknown[] = []) => {
    const [name] = calls.at(-1)!;
    let currentMethod = name;
    const replayOn = (Class: unknown) => () => {
      const instance = new (Class as new (...inputs: unknown[]) => Methods)(...copyOf(constructorInputs));
      let result: unknown;
      for (const [method, ...inputs] of copyOf(calls)) {
        currentMethod = method;
        result = requireSynchronous(method, instance[method]!(...inputs));
      }
      return result;
    };
    const replay = withReferenceFallback(
      typeof learnerClass === 'function' ? { [name]: replayOn(learnerClass) } : {},
      { [name]: replayOn(Reference) },
      () => report(currentMethod),
    )[name]!;
    return replay() as Result;
  };
}

/** The class can keep and change what it's given. */
const copyOf = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value)) as Value;
