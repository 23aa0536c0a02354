import { build } from 'esbuild';
import type { Demo } from '../demos/demo.ts';
import { lessonFiles } from '../grading/cli/catalogue.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { lessonPath } from '../features/course/catalogue-types-and-paths.ts';
import { lessonKeyFromPath } from '../features/progress/read-progress.ts';
import type { PredictionQuestion } from '../features/team/meeting-plan.ts';

/** Reads every prediction question in the course, from `<Predict>` tags and from demos. */
export async function readPredictionQuestions(): Promise<readonly PredictionQuestion[]> {
  const demos = await loadDemos();
  return lessonFiles(repoRoot).flatMap((file) => {
    const lesson = lessonKeyFromPath(lessonPath(file));
    const text = readText(`${repoRoot}/${file}`);
    const inDemos = [...text.matchAll(/<Demo name="([^"]+)"/g)].flatMap(([, name]): PredictionQuestion[] => {
      const prediction = demos[name!]!.prediction;
      return prediction
        ? [
            {
              name: `${lesson}#${prediction.id}`,
              question: prediction.question,
              ids: prediction.answers.map(({ id }) => id),
              answers: prediction.answers.map(({ answer }) => answer),
              right: prediction.answers.findIndex(({ isRight }) => isRight),
            },
          ]
        : [];
    });
    const boxes = [
      ...text.matchAll(/<Predict\s+id="([^"]+)"\s+question="([^"]+)"\s*>([\s\S]*?)<\/Predict>/g),
    ].map(([, id, question, body]): PredictionQuestion => {
      const choices = [...body!.matchAll(/<Choice\s+id="([^"]+)"\s+answer="([^"]+)"(\s+correct)?/g)];
      return {
        name: `${lesson}#${id}`,
        question: question!,
        ids: choices.map(([, id]) => id!),
        answers: choices.map(([, , answer]) => answer!),
        right: choices.findIndex(([, , , correct]) => correct),
      };
    });
    return [...inDemos, ...boxes];
  });
}

/**
 * Bundles the demos with esbuild, because Docusaurus's loader can't resolve their package.json subpath
 * imports.
 */
async function loadDemos(): Promise<Readonly<Record<string, Demo>>> {
  const { outputFiles } = await build({
    entryPoints: [`${repoRoot}/src/demos/index.ts`],
    bundle: true,
    platform: 'node',
    format: 'cjs',
    write: false,
    logLevel: 'warning',
  });
  const module = { exports: {} as { demos: Readonly<Record<string, Demo>> } };
  // oxlint-disable-next-line no-new-func -- the course's own code
  new Function('module', outputFiles[0]!.text)(module);
  return module.exports.demos;
}
