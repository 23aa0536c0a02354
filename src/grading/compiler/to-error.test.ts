import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createLoopGuard } from './loop-guard.ts';
import { toError } from './to-error.ts';

describe('toError', () => {
  it.each([
    [{ status: 409, kind: 'deposit' }, "{ status: 409, kind: 'deposit' }"],
    [Object.create(null), '[Object: null prototype] {}'],
    ['a text', "'a text'"],
    [undefined, 'undefined'],
    [Symbol('s'), 'Symbol(s)'],
    [[], '[]'],
  ])('prints %o as the console does', (thrown, printed) => {
    expect(toError(thrown)).toMatchObject({
      name: 'Thrown value',
      message: `The code threw ${printed}, which is not an Error.`,
    });
  });

  it('handles a proxy that cannot be read', () => {
    const fail = () => {
      throw new Error('nobody looks');
    };
    expect(toError(new Proxy({}, { getPrototypeOf: fail })).message).toBe(
      'The code threw [cannot be printed: nobody looks], which is not an Error.',
    );
  });

  it('says where a value was thrown', () => {
    const guard = createLoopGuard(1_000);
    const value = guard.threw({ status: 409 });
    expect(toError(value, guard).stack).toMatch(/to-error\.test\.ts/);
  });

  it('does not change an error that a reporter can read, including its causes', () => {
    const error = new RangeError('outer', { cause: new Error('inner') });
    expect(toError(error)).toBe(error);
  });

  it('keeps the class of an error whose stack has WebKit’s blob URLs', async () => {
    onTestFinished(() => {
      vi.unstubAllGlobals();
      vi.resetModules();
    });
    let blobUrl = '';
    // Like JavaScriptCore, this `eval` ignores `sourceURL`.
    vi.stubGlobal('eval', () => '');
    vi.stubGlobal('importScripts', (url: string) => (blobUrl = url));
    vi.resetModules();
    const { evaluateScript } = await import('./evaluate-script.ts');
    const inWebKit = await import('./to-error.ts');
    evaluateScript('0', '/suite.test.ts');

    class Skipped extends Error {}
    const error = Object.assign(new Skipped(), { stack: `test@${blobUrl}:3:7` });
    expect(inWebKit.toError(error)).toBeInstanceOf(Skipped);
    expect(error.stack).toBe('test@/suite.test.ts:3:7');
    const frozen = Object.freeze(Object.assign(new Error(), { stack: `test@${blobUrl}:4:1` }));
    expect(inWebKit.toError(frozen).stack).toBe('test@/suite.test.ts:4:1');
  });

  it('converts fields to strings where needed, also in a cause and in circular causes', () => {
    const error = Object.assign(new RangeError('outer', { cause: { status: 409 } }), {
      message: { code: 1 },
    });
    const converted = toError(error);
    expect(converted).toMatchObject({ name: 'RangeError', message: '{ code: 1 }', stack: error.stack });
    expect(converted.cause).toMatchObject({
      message: 'The code threw { status: 409 }, which is not an Error.',
    });
    const circular = new Error('circle');
    circular.cause = circular;
    expect(toError(circular)).toMatchObject({ message: 'circle' });
  });

  it('keeps an AggregateError, which a reporter would replace by its parts, or by nothing', () => {
    const error = toError(new AggregateError([], 'All promises were rejected'));
    expect(error).not.toBeInstanceOf(AggregateError);
    expect(error).toMatchObject({ name: 'AggregateError', message: 'All promises were rejected' });
  });

  it('gives the same message in the browser as in Node', () => {
    const message = "Failed to execute 'structuredClone' on 'WorkerGlobalScope': f() {} could not be cloned.";
    expect(toError(new DOMException(message, 'DataCloneError'))).toMatchObject({
      name: 'DataCloneError',
      message: 'f() {} could not be cloned.',
    });
  });

  it('explains why a function that only newer engines have does not exist', () => {
    const error = toError(new TypeError('Object.groupBy is not a function'));
    expect(error.message).toBe(
      'Object.groupBy is not a function. It isn’t available in Node 20, the oldest version that this course supports.',
    );
  });

  it('names the misleading letter in an unknown name', () => {
    const error = toError(new ReferenceError('v\u0430lue is not defined'));
    expect(error.message).toMatch(
      /^v\u0430lue is not defined\. The character \u0430 is U\+0430, .* looks like a\./,
    );
  });
});
