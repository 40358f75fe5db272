import { useMemo } from 'react';
import type { DrawnOptions } from '../../../picture/files/drawn/prepare-picture-export.ts';
import { runSimulation } from './run-simulation.ts';
import { useLanguage, usePreferences, useSession, useTopologyIndex } from './workspace.tsx';
import { simulationIn } from '../../store/mode.ts';

export type PictureChoices = Omit<DrawnOptions, 'carry'>;

/**
 * Options of the drawn picture: the user's choices and the simulated scenario.
 * @param withFailures whether it shows the simulation
 */
export function usePictureOptions(withFailures = true): PictureChoices {
  const language = useLanguage();
  const chosen = usePreferences((state) => state.drawnPicture);
  const simulation = useSession(simulationIn);
  const index = useTopologyIndex();
  return useMemo(() => {
    const { title, ...parts } = chosen;
    return {
      language,
      ...(title ? {} : { title: false }),
      ...parts,
      played:
        !withFailures || simulation === null || simulation.cursor === 0
          ? undefined
          : { ...runSimulation(index, simulation), example: simulation.example },
    };
  }, [language, chosen, simulation, index, withFailures]);
}
