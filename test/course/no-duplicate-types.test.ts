import ts from 'typescript';
import { expect, it } from 'vitest';
import { filesUnder } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';

/** Types of src that have the fields of a solution's type and mean something else, and the difference. */
const different: Readonly<Record<string, string>> = {
  'src/systems/ordering/request.ts ClientRequest': 'has a command of any kind',
  'src/systems/ordering/sequenced/messages.ts SequencerMessage': 'is one of several messages',
  'src/systems/harness/events/event-source.ts FromSource': 'has an event of any kind',
  'src/systems/harness/events/event-source.ts ToSource': 'has an event of any kind',
  'src/systems/raft/types.ts Content': 'has a command of any kind',
  'src/systems/raft/types.ts Session': 'belongs to a node, and has an output of any kind',
  'src/sim/program.ts Send': 'has a message of any kind',
};

/**
 * The types that a file declares, if they have three fields or more: where, and which fields. Those of a union differ in literals, such as
 * `kind: 'ask'`.
 */
function typesIn(file: string): readonly (readonly [type: string, fields: string])[] {
  const found: [string, string][] = [];
  const visit = (node: ts.Node, outer: string): void => {
    const name = ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node) ? node.name.text : outer;
    if (name && (ts.isInterfaceDeclaration(node) || ts.isTypeLiteralNode(node)) && node.members.length >= 3)
      found.push([`${file} ${name}`, node.members.map(fieldIn).sort().join()]);
    node.forEachChild((child) => visit(child, name));
  };
  visit(ts.createSourceFile(file, readText(`${root}/${file}`), ts.ScriptTarget.ESNext, true), '');
  return found;
}

function fieldIn(member: ts.TypeElement): string {
  const type = ts.isPropertySignature(member) ? member.type : undefined;
  return `${member.name?.getText()}${type && ts.isLiteralTypeNode(type) ? type.getText() : ''}`;
}

const typesUnder = (folder: string, ending: RegExp) =>
  filesUnder(`${root}/${folder}`, '')
    .filter((file) => ending.test(file))
    .flatMap((file) => typesIn(`${folder}/${file}`));

it('no type of src says again what a type of a solution says', () => {
  const solutions = new Map(
    typesUnder('test/exercises', /\/solution\.ts$/).map(([type, fields]) => [fields, type]),
  );
  const twins = new Map(
    typesUnder('src', /(?<!\.test|\.d)\.tsx?$/).flatMap(([type, fields]) =>
      solutions.has(fields) ? [[type, solutions.get(fields)!]] : [],
    ),
  );
  expect([
    ...[...twins]
      .filter(([type]) => !(type in different))
      .map(([type, twin]) => {
        const [, exercise, name] = /^test\/exercises\/(.+)\/solution\.ts (.+)$/.exec(twin)!;
        return `${type} has the fields of ${name}. Import that from #solution/${exercise}, or say in this test how they differ.`;
      }),
    ...Object.keys(different)
      .filter((type) => !twins.has(type))
      .map((type) => `${type} has no twin among the solutions. Delete it from the list in this test.`),
  ]).toEqual([]);
});
