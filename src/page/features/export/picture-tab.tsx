import { Copy, Download } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { scales } from '../../../picture/files/doc-format.ts';
import { drawnFile } from '../../platform/doc-file.ts';
import { useDocFiles } from '../../platform/react/doc-files.ts';
import { usePreferences, useSession } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import { Field } from '../../ui/field.tsx';
import { OptionRow, ThemeChoice } from './choice.tsx';
import { ExportTab } from './export-tab.tsx';
import styles from './export.module.css';
import { FailuresChoice, type FailuresProps } from './failures.tsx';
import { PublishedPreview } from './published-preview.tsx';
import { texts } from './texts.ts';
import { useDrawnOptions } from '../../platform/react/drawn-options.ts';

const formats = ['svg', 'png', 'pdf', 'drawio'] as const;
type Format = (typeof formats)[number];

const parts = ['title', 'legend', 'addresses', 'ports', 'workers'] as const;

/** The design as a picture, with what it shows. */
export function PictureTab(failures: FailuresProps): ReactNode {
  const t = useTexts(texts);
  const preferences = usePreferences((state) => state);
  const { drawnPicture: drawn, pictureScale, carryDesign, set } = preferences;
  const nothingSelected = useSession((state) => state.selection.size === 0);
  const [format, setFormat] = useState<Format>('svg');
  const [area, setArea] = useState<'all' | 'selection'>('all');
  const options = useDrawnOptions(area === 'selection', failures.withFailures);
  const { busy, copyPicture, download } = useDocFiles<Format>((topology, as, choices) =>
    drawnFile(topology, as, { ...options, ...choices }),
  );
  return (
    <ExportTab
      options={
        <>
          <FailuresChoice {...failures} />
          <OptionRow
            label={t('picture.format')}
            hint={t(`picture.about.${format}`)}
            value={format}
            onChange={setFormat}
            segments={formats.map((value) => ({
              value,
              label: value === 'drawio' ? 'draw.io' : value.toUpperCase(),
            }))}
          />
          {format === 'png' && (
            <OptionRow
              label={t('picture.scale')}
              value={String(pictureScale)}
              onChange={(scale) => set({ pictureScale: Number(scale) })}
              segments={scales.map((scale) => ({ value: String(scale), label: `${scale}×` }))}
            />
          )}
          <ThemeChoice
            value={drawn.theme}
            onChange={(theme) => set({ drawnPicture: { ...drawn, theme } })}
          />
          <Field label={t('picture.show')} group>
            {(_, labelId) => (
              <fieldset className={styles['rows']} aria-labelledby={labelId}>
                {parts.map((part) => (
                  <Checkbox
                    key={part}
                    label={t(`picture.parts.${part}`)}
                    checked={drawn[part]}
                    onChange={(checked) => set({ drawnPicture: { ...drawn, [part]: checked } })}
                  />
                ))}
              </fieldset>
            )}
          </Field>
          <OptionRow
            label={t('picture.area')}
            value={area}
            onChange={setArea}
            segments={[
              { value: 'all', label: t('picture.areas.all') },
              {
                value: 'selection',
                label: t('picture.areas.selection'),
                disabled: nothingSelected,
              },
            ]}
          />
          <Checkbox
            label={t('carry')}
            hint={t('carryText')}
            checked={carryDesign}
            onChange={(checked) => set({ carryDesign: checked })}
          />
        </>
      }
      actions={
        <>
          <Button icon={Copy} disabled={busy !== null} onClick={copyPicture}>
            {t('picture.copy')}
          </Button>
          <Button
            variant="primary"
            icon={Download}
            disabled={busy !== null}
            onClick={() => void download(format)}
          >
            {t('download')}
          </Button>
        </>
      }
    >
      <PublishedPreview options={options} />
    </ExportTab>
  );
}
