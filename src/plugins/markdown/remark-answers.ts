import { parse, type AnyNode } from 'acorn';
import { transform } from 'sucrase';
import type { Parent } from 'unist';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { figureFile } from '../figures/figure-files.ts';
import { ownComponents } from './own-components.ts';
import { addAttribute, attributeValue, jsxElement, type JsxElement, type MdxFile } from './jsx-nodes.ts';

const figureTags: readonly unknown[] = ['ScenarioFigure', 'Figure', 'LiveExample', 'LogGrid'];

const taskTags: readonly unknown[] = ['Predict', 'Exercise', 'ClusterLab', 'Demo'];

/**
 * Connects each prediction to its answer, which stays covered until the reader has chosen. An `<Answer>` belongs to the
 * last `<Predict>` or `<Demo>` before it. A `<Predict>` also covers the first run or figure after it under the same
 * heading, or else the first paragraph.
 */
export default function remarkAnswers() {
  return (tree: Parent, file: MdxFile) => {
    let predictionId: unknown;
    const own = ownComponents(tree);
    for (const [index, node] of (tree.children as JsxElement[]).entries()) {
      if (own.includes(node.name)) continue;
      if (node.name === 'Predict') predictionId = attributeValue(node, 'id');
      if (node.name === 'Demo') {
        const path = figureFile('demo', String(attributeValue(node, 'name')));
        predictionId = predictionIdOf(readText(`${repoRoot}/${path}`), path);
      }
      if (node.name === 'Answer' && attributeValue(node, 'answers') === undefined) {
        if (predictionId === undefined)
          file.fail(
            '<Answer> needs a <Predict>, or a <Demo> that asks a question, before it. Remove the tag, or add the question.',
            node,
          );
        addAttribute(node, 'answers', predictionId);
      }
      if (node.name !== 'Predict') continue;
      const after = tree.children.slice(index + 1) as JsxElement[];
      const end = after.findIndex(({ type, name }) => type === 'heading' || taskTags.includes(name));
      const text = end < 0 ? after : after.slice(0, end);
      const answer =
        text.find(({ name, type }) => figureTags.includes(name) || type === 'mermaidCodeBlock') ??
        text.find(({ type, name }) => type === 'paragraph' || name === 'Answer') ??
        text.find(({ type }) => type === 'table');
      if (!answer)
        file.fail(
          'Nothing under this heading answers the prediction. Move the prediction to the heading that has the answer.',
          node,
        );
      if (answer!.name !== 'Answer') hideUntilAnswered(tree, answer!, predictionId);
    }
  };
}

/** The ID under which a demo stores the reader's choice. Read from its source, because Docusaurus can't load a demo. */
export function predictionIdOf(source: string, path: string): string | undefined {
  // The learner's compiler rejects import attributes, which demos use.
  const { code } = transform(source, { transforms: ['typescript'], filePath: path });
  const { body } = parse(code, { ecmaVersion: 'latest', sourceType: 'module' });
  const variables = body
    .map((node) => (node.type === 'ExportNamedDeclaration' ? node.declaration : node))
    .flatMap((node) => (node?.type === 'VariableDeclaration' ? node.declarations : []));
  const nameOf = (node: AnyNode) =>
    node.type === 'Identifier' ? node.name : node.type === 'Literal' && node.value;
  const resolve = (node?: AnyNode) =>
    (node?.type === 'Identifier' && variables.find(({ id }) => nameOf(id) === node.name)?.init) || node;
  function property(object: AnyNode | undefined, name: string): AnyNode | undefined {
    if (object?.type !== 'ObjectExpression') return undefined;
    const properties = object.properties.filter((node) => node.type === 'Property');
    return resolve(properties.find(({ key }) => nameOf(key) === name)?.value);
  }
  const demo = resolve(body.find((node) => node.type === 'ExportDefaultDeclaration')?.declaration);
  const id = property(property(demo, 'prediction'), 'id');
  return id?.type === 'Literal' ? String(id.value) : property(demo, 'choice') && 'fork';
}

function hideUntilAnswered(tree: Parent, answer: JsxElement, id: unknown): void {
  // A live example hides only its output.
  if (answer.name === 'LiveExample') addAttribute(answer, 'answers', id);
  else tree.children[tree.children.indexOf(answer)] = jsxElement('Flow', 'Answer', { answers: id }, [answer]);
}
