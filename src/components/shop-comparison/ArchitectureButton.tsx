import type { ArchitectureName } from '../../systems/shop/architecture.ts';
import { architectureTitles } from './architecture-descriptions.ts';

export interface ArchitectureChoice {
  /** The selected architecture. */
  readonly architecture: ArchitectureName;
  /** Without it, the titles are plain text. */
  readonly onChoose?: (architecture: ArchitectureName) => void;
}

export const ArchitectureButton = ({
  name,
  architecture,
  onChoose,
}: ArchitectureChoice & { readonly name: ArchitectureName }) =>
  onChoose ? (
    <button
      type="button"
      className="clean-btn"
      aria-pressed={name === architecture}
      onClick={() => onChoose(name)}
    >
      {architectureTitles[name]}
    </button>
  ) : (
    architectureTitles[name]
  );
