import type { ComponentProps } from 'react';
import MDXComponents from '@theme-original/MDXComponents';
import Details from '@theme/Details';
import { StartChapter } from '../components/lessons/Chapter/StartChapter.tsx';
import { Lessons } from '../components/lessons/Chapter/Lessons.tsx';
import { ClusterLab } from '../components/cluster-lab/ClusterLab.tsx';
import { Exercise } from '../components/exercise/Exercise.tsx';
import { LiveDiagram } from '../components/lessons/LiveDiagram.tsx';
import { LiveExample } from '../components/lessons/LiveExample/LiveExample.tsx';
import { LogGrid } from '../components/lessons/LogGrid/LogGrid.tsx';
import { Answer } from '../components/lessons/Answer.tsx';
import { Demo } from '../components/lessons/Demo/Demo.tsx';
import { Figure } from '../components/lessons/Figure.tsx';
import { Hook, Recap, Sources, YouWillLearn } from '../components/lessons/lesson-section-components.tsx';
import { Table } from '../components/lessons/Table.tsx';
import { Choice, Predict } from '../components/lessons/Predict.tsx';
import { Term } from '../components/lessons/Term.tsx';
import { Puzzle } from '../components/lessons/Puzzle/Puzzle.tsx';
import { ScenarioFigure } from '../components/lessons/ScenarioFigure/ScenarioFigure.tsx';
import { Scene } from '../components/lessons/Scene/Scene.tsx';

/**
 * Docusaurus adds a trailing slash to internal links, which would break a link to a file such as `./fees.sh`.
 */
const Link = (props: ComponentProps<'a'>) =>
  'data-noBrokenLinkCheck' in props ? (
    <a href={props.href} target="_blank">
      {props.children}
    </a>
  ) : (
    <MDXComponents.a {...props} />
  );

/**
 * The components that every lesson can use. A lesson imports a one-off component itself, so that other
 * lessons don't load it.
 */
export default {
  ...MDXComponents,
  Answer,
  StartChapter,
  Choice,
  ClusterLab,
  Demo,
  Details,
  Exercise,
  Figure,
  Hook,
  Lessons,
  LiveDiagram,
  LiveExample,
  LogGrid,
  Predict,
  Puzzle,
  Recap,
  ScenarioFigure,
  Scene,
  Sources,
  Term,
  YouWillLearn,
  a: Link,
  table: Table,
};
