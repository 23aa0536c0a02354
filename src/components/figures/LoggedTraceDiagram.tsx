import { labDescription } from '../../labs/description.ts';
import { literalDescription } from '../../sim/trace/description.ts';
import { descriptions } from '../../systems/descriptions.ts';
import TraceDiagram, { type TraceDiagramProps } from './SequenceDiagram/TraceDiagram.tsx';

type Props = Omit<TraceDiagramProps, 'description'> & { readonly system: string | undefined };

/** A separate module, so that a lesson loads the descriptions only with the diagram. */
export default function LoggedTraceDiagram({ system = '', ...props }: Props) {
  const description = system === 'lab' ? labDescription : (descriptions[system] ?? literalDescription);
  return <TraceDiagram {...props} description={description} marksWrongValues />;
}
