import ts from 'typescript';
import { expect, it } from 'vitest';
import { filesUnder } from '../../src/grading/cli/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';

/** Types in src that have the same fields as a solution's type but a different meaning, with the reason. */
const allowedDuplicates: Readonly<Record<string, string>> = {
  'src/systems/ordering/request.ts ClientRequest': 'has a command of any kind',
  'src/systems/ordering/sequenced/messages.ts SequencerMessage': 'is one of several messages',
  'src/systems/raft/types.ts EntryContent': 'has a command of any kind',
  'src/systems/raft/types.ts RaftClientSession': 'belongs to a node, and has an output of any kind',
  'src/sim/program.ts SendEffect': 'has a message of any kind',
};

/**
 * The object types with at least three fields that a file declares, each with its location and a signature of
 * its fields. The signature includes literal types such as `kind: 'ask'`, which distinguish the members of a
 * union.
 */
function typesIn(file: string): readonly (readonly [type: string, fields: string])[] {
  const found: [string, string][] = [];
  const visit = (node: ts.Node, outer: string): void => {
    const name = ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node) ? node.name.text : outer;
    if (name && (ts.isInterfaceDeclaration(node) || ts.isTypeLiteralNode(node)) && node.members.length >= 3)
      found.push([`${file} ${name}`, node.members.map(fieldSignature).sort().join()]);
    node.forEachChild((child) => visit(child, name));
  };
  visit(ts.createSourceFile(file, readText(`${repoRoot}/${file}`), ts.ScriptTarget.ESNext, true), '');
  return found;
}

function fieldSignature(member: ts.TypeElement): string {
  const type = ts.isPropertySignature(member) ? member.type : undefined;
  return `${member.name?.getText()}${type && ts.isLiteralTypeNode(type) ? type.getText() : ''}`;
}

const typesUnder = (folder: string, ending: RegExp) =>
  filesUnder(`${repoRoot}/${folder}`, '')
    .filter((file) => ending.test(file))
    .flatMap((file) => typesIn(`${folder}/${file}`));

it('no type in src duplicates a type of a solution', () => {
  const solutions = new Map(
    typesUnder('test/exercises', /\/solution\.ts$/).map(([type, fields]) => [fields, type]),
  );
  const duplicates = new Map(
    typesUnder('src', /(?<!\.test|\.d)\.tsx?$/).flatMap(([type, fields]) =>
      solutions.has(fields) ? [[type, solutions.get(fields)!]] : [],
    ),
  );
  expect([
    ...[...duplicates]
      .filter(([type]) => !(type in allowedDuplicates))
      .map(([type, duplicate]) => {
        const [, exercise, name] = /^test\/exercises\/(.+)\/solution\.ts (.+)$/.exec(duplicate)!;
        return `${type} has the fields of ${name}. Import that from #solution/${exercise}, or say in this test how they differ.`;
      }),
    ...Object.keys(allowedDuplicates)
      .filter((type) => !duplicates.has(type))
      .map(
        (type) => `${type} no longer duplicates a type of a solution. Delete it from the list in this test.`,
      ),
  ]).toEqual([]);
});
