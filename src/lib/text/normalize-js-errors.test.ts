import { expect, it } from 'vitest';
import {
  stackWithoutMessage,
  normalizeErrorMessage,
  isFrozenMutationMessage,
  isStackOverflow,
} from './normalize-js-errors.ts';

it.each([
  // V8, SpiderMonkey, JavaScriptCore
  ['fetch is not defined', 'fetch is not defined', "Can't find variable: fetch"],
  ['Maximum call stack size exceeded', 'too much recursion', 'Maximum call stack size exceeded.'],
  [
    "Cannot read properties of undefined (reading 'boom')",
    'can\'t access property "boom" of undefined',
    "undefined is not an object (evaluating '(undefined ).boom')",
  ],
  [
    "Cannot read properties of null (reading 'term')",
    'can\'t access property "term", entry is null',
    "null is not an object (evaluating 'entry.term')",
  ],
  [
    '(0 , _calculator.add) is not a function',
    '_calculator.add is not a function',
    "add is not a function. (In 'add(1, 2)', 'add' is 42)",
  ],
  [
    'Invalid array length',
    'invalid array length',
    'Array length must be a positive integer of safe magnitude.',
  ],
])('normalizes “%s” and its equivalents in other engines', (v8, firefox, safari) => {
  const expected = normalizeErrorMessage(v8);
  expect([firefox, safari].map(normalizeErrorMessage)).toEqual([expected, expected]);
  expect(normalizeErrorMessage(`TypeError: ${firefox}`)).toBe(`TypeError: ${expected}`);
});

it('leaves a program’s own messages unchanged', () => {
  for (const own of [
    'Account ana is not open.',
    'x',
    'There is no input pay',
    'a.b is not a function of time',
  ])
    expect(normalizeErrorMessage(own)).toBe(own);
});

it('recognizes frozen-object errors and stack overflows from every engine', () => {
  const frozen = [
    "Cannot assign to read only property 'length' of object '[object Array]'",
    'Cannot add property 0, object is not extensible',
    "Cannot delete property 'a' of #<Object>",
    '"term" is read-only',
    'can\'t define property "0": Object is not extensible',
    'property "a" is non-configurable and can\'t be deleted',
    'Attempted to assign to readonly property.',
    'Attempting to define property on object that is not extensible.',
    'Unable to delete property.',
  ];
  expect(frozen.filter((message) => !isFrozenMutationMessage(message))).toEqual([]);
  expect(['Maximum call stack size exceeded', 'too much recursion'].every(isStackOverflow)).toBe(true);
});

it('finds the frames, with or without the error before them', () => {
  const [v8, others] = ['TypeError: a\n    at add (/a.ts:3:5)', 'add@/a.ts:3:5'];
  expect([v8, others, ''].map(stackWithoutMessage)).toEqual([
    '\n    at add (/a.ts:3:5)',
    '\nadd@/a.ts:3:5',
    '',
  ]);
});
