import type { ReactNode } from 'react';
import { useSession } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { simulationIn } from '../../store/mode.ts';
import { Checkbox } from '../../ui/checkbox.tsx';
import { texts } from './texts.ts';

/** Whether pictures show the running simulation. All tabs share it. */
export interface FailuresProps {
  readonly withFailures: boolean;
  readonly onWithFailures: (shown: boolean) => void;
}

/** The switch between the simulated state and the design. Absent while nothing has failed. */
export function FailuresChoice({ withFailures, onWithFailures }: FailuresProps): ReactNode {
  const t = useTexts(texts);
  const hasFailed = useSession((state) => (simulationIn(state)?.cursor ?? 0) > 0);
  return (
    hasFailed && <Checkbox label={t('failures')} checked={withFailures} onChange={onWithFailures} />
  );
}
