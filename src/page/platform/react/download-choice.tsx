import type { ReactNode } from 'react';
import { localizedTexts } from '../../../design/model/message.ts';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import { usePreferences, useText } from './workspace.tsx';

const texts = localizedTexts({
  label: 'Contents of the zip',
  configs: 'Config files',
  installer: { en: 'Installer', as: 'download' },
});

/** Chooses which of the two zips Hosts and Files are about. */
export function DownloadChoice(): ReactNode {
  const { pick } = useText();
  const chosen = usePreferences((state) => state.download);
  const set = usePreferences((state) => state.set);
  return (
    <SegmentedControl
      label={pick(texts.label)}
      segments={(['configs', 'installer'] as const).map((value) => ({
        value,
        label: pick(texts[value]),
      }))}
      value={chosen}
      onChange={(download) => set({ download })}
    />
  );
}
