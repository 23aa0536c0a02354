import { faultChoices, type FaultId } from '../../features/shop-comparison/settings.ts';
import { Checkbox } from '../ui/Checkbox.tsx';

interface FaultSwitchProps {
  readonly fault: FaultId;
  readonly faults: readonly FaultId[];
  readonly onToggle: (fault: FaultId) => void;
}

export const FaultSwitch = ({ fault, faults, onToggle }: FaultSwitchProps) => (
  <Checkbox
    role="switch"
    checked={faults.includes(fault)}
    onChange={() => onToggle(fault)}
    description={faultChoices[fault].description}
  >
    {faultChoices[fault].label}
  </Checkbox>
);
