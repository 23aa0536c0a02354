import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createLoopGuard, EndlessLoopError, type LoopGuard } from './loop-guard.ts';

describe('the guard', () => {
  let clock = 0;
  beforeEach(() => {
    clock = 0;
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    vi.spyOn(performance, 'now').mockImplementation(() => clock);
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
  });

  /** Starts a loop. The result runs it for `ms` milliseconds more, with `iterationsPerMs` iterations in each. */
  const startLoop = (guard: LoopGuard, line: number) => {
    const start = guard.start();
    guard.loop(line, start);
    return (ms: number, iterationsPerMs = 16) => {
      for (let i = 0; i < ms; i++) {
        clock++;
        for (let turn = 0; turn < iterationsPerMs; turn++) guard.loop(line, start);
      }
    };
  };
  const nextTurn = () => void vi.advanceTimersByTime(25);

  it('stops a loop that runs in one turn for longer than the limit, and names its line', () => {
    const guard = createLoopGuard(20);
    const spin = startLoop(guard, 7);
    expect(() => spin(20)).not.toThrow();
    expect(() => spin(1)).toThrow(EndlessLoopError);
    expect(guard.endlessLine).toBe(7);
  });

  it('allows more time to a loop with few iterations, because the machine may be slow', () => {
    const guard = createLoopGuard(20, { fewIterationsLimitMs: 100 });
    const spin = startLoop(guard, 7);
    expect(() => spin(100)).not.toThrow();
    expect(() => spin(1)).toThrow(EndlessLoopError);
  });

  it('allows no extra time to a loop with more iterations than any correct one', () => {
    const guard = createLoopGuard(20, { fewIterationsLimitMs: 100, maxIterations: 5_000 });
    const spin = startLoop(guard, 7);
    expect(() => spin(22, 250)).toThrow(EndlessLoopError);
    expect(clock).toBeLessThan(25);
  });

  it('counts CPU time instead of wall-clock time where the host reports it', () => {
    let worked = 0;
    const guard = createLoopGuard(20, { cpuTimeMs: () => worked });
    const spin = startLoop(guard, 7);
    expect(() => spin(1_000)).not.toThrow();
    worked = 21;
    expect(() => spin(5)).toThrow(EndlessLoopError);
  });

  it('rarely reads the CPU time, which is slow enough to use up the limit on a busy machine', () => {
    const cpuTimeMs = vi.fn(() => 0);
    startLoop(createLoopGuard(20, { cpuTimeMs }), 7)(1_000, 100);
    expect(cpuTimeMs.mock.calls.length).toBeLessThan(250);
  });

  it('measures the longer limit in CPU time too', () => {
    const spin = startLoop(
      createLoopGuard(20, { fewIterationsLimitMs: 100, cpuTimeMs: () => clock / 10 }),
      7,
    );
    expect(() => spin(1_000)).not.toThrow();
    expect(() => spin(10)).toThrow(EndlessLoopError);
  });

  it('doesn’t charge a call that the machine suspends for the CPU time of earlier calls', () => {
    let suspended = 0;
    const guard = createLoopGuard(20, { cpuTimeMs: () => clock - suspended });
    for (let call = 0; call < 4; call++) startLoop(guard, 7)(10);
    const spin = startLoop(guard, 7);
    spin(1);
    clock += suspended = 1_000;
    expect(() => spin(10)).not.toThrow();
  });

  it('ignores time at a breakpoint under a debugger, and still stops an endless loop', () => {
    const guard = createLoopGuard(20, { ignoresPauses: true });
    const spin = startLoop(guard, 7);
    for (let pause = 0; pause < 3; pause++) {
      clock += 60_000;
      spin(1);
    }
    expect(guard.endlessLine).toBeUndefined();
    expect(() => spin(20)).toThrow(EndlessLoopError);
  });

  it('leaves no timer after it was stopped', () => {
    const before = vi.getTimerCount();
    createLoopGuard(20).stop();
    expect(vi.getTimerCount()).toBe(before);
  });

  it('continues to throw after the first time, so that no catch can keep a loop alive', () => {
    const guard = createLoopGuard(20);
    const spin = startLoop(guard, 7);
    expect(() => spin(21)).toThrow();
    expect(() => guard.loop(9, guard.start())).toThrow(/line 7/);
    guard.reset();
    expect(() => guard.loop(9, guard.start())).not.toThrow();
  });

  it('does not stop a loop that yields to other turns', () => {
    const guard = createLoopGuard(100);
    const spin = startLoop(guard, 7);
    for (let turn = 0; turn < 4; turn++) {
      spin(80);
      nextTurn();
    }
    expect(guard.endlessLine).toBeUndefined();
  });

  it('gives each execution of a loop its own limit, however long the time between them', () => {
    const guard = createLoopGuard(100);
    for (let call = 0; call < 4; call++) {
      clock += 5_000;
      startLoop(guard, 1)(80);
    }
    expect(guard.endlessLine).toBeUndefined();
    expect(() => startLoop(guard, 1)(102)).toThrow(EndlessLoopError);
  });

  it('names an endless loop, and not the short one inside it', () => {
    const guard = createLoopGuard(100);
    const outer = startLoop(guard, 1);
    expect(() => {
      for (let round = 0; round < 30; round++) {
        startLoop(guard, 2)(10);
        outer(1, 1);
      }
    }).toThrow(/line 1 /);
  });

  it('doesn’t charge a loop for the suite’s callbacks, unless it calls them endlessly', () => {
    const guard = createLoopGuard(100);
    const start = guard.start();
    const callSuite = (times: number) => {
      for (let call = 0; call < times; call++) {
        guard.loop(3, start);
        guard.reportProgress();
        clock += 50;
        guard.reportProgress();
      }
    };
    expect(() => callSuite(1_200)).not.toThrow();
    expect(() => callSuite(1_200)).toThrow(/line 3 /);
  });

  it('sends heartbeats while the suite runs, but not while the solution only starts short loops', () => {
    const heartbeat = vi.fn();
    const guard = createLoopGuard(100, { heartbeat });
    for (let call = 0; call < 100; call++) startLoop(guard, 1)(10);
    expect(heartbeat).not.toHaveBeenCalled();
    for (let ms = 0; ms < 1_000; ms++, clock++) guard.reportProgress();
    expect(heartbeat).toHaveBeenCalledTimes(5);
  });

  it('knows where a value was thrown that is not an Error', () => {
    const guard = createLoopGuard(1_000);
    const value = { status: 409 };
    expect(guard.threw(value)).toBe(value);
    guard.threw('text');
    expect(guard.stackOf(value)).toMatch(/guard\.test\.ts/);
    expect(guard.stackOf('text')).toMatch(/guard\.test\.ts/);
    expect(guard.stackOf({ status: 409 })).toBeUndefined();
  });
});
