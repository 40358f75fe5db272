import { ClipboardCopy, Contrast, Download, Moon, Sun, SunMoon } from 'lucide-react';
import type { ReactNode } from 'react';
import { views } from '../../../picture/mermaid/registry.ts';
import { scales, type FormatId } from '../../../picture/files/doc-format.ts';
import type { DiagramTheme } from '../../platform/mermaid-renderer.ts';
import { docFile } from '../../platform/doc-file.ts';
import { useDocFiles } from '../../platform/react/doc-files.ts';
import {
  useLanguage,
  usePreferences,
  useSession,
  useText,
} from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Menu, MenuEntries } from '../../ui/menu.tsx';
import type { MenuItem } from '../../ui/menu-items.tsx';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import { BareSelect } from '../../ui/select.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import { DiagramOptions } from './diagram-options.tsx';
import styles from './diagram.module.css';
import { useViewOptions } from './use-view-options.ts';
import { texts } from './texts.ts';

const automatic = 'auto';

/** Formats that can be copied as text. */
const copiedFormats = ['mermaid', 'markdown', 'hugo', 'asciidoc'] as const;
/** Formats that can be downloaded. */
const savedFormats = {
  picture: ['svg', 'png', 'pdf'],
  document: ['html', 'mermaid', 'asciidoc'],
} as const;

export interface DiagramToolbarProps {
  /** Theme of the page, used if the picture has none. */
  readonly pageTheme: DiagramTheme;
}

/** Toolbar with the options of the view and the exports. */
export function DiagramToolbar({ pageTheme }: DiagramToolbarProps): ReactNode {
  return (
    <div className={styles['bar']}>
      <Choices />
      <span className={styles['grow']} />
      <Files pageTheme={pageTheme} />
    </div>
  );
}

/** View, direction, theme and the menu with further options. */
function Choices(): ReactNode {
  const t = useTexts(texts);
  const { pick } = useText();
  const view = useSession((state) => state.diagramView);
  const set = useSession((state) => state.set);
  const { options, change } = useViewOptions();
  return (
    <>
      <div className={styles['view']}>
        <BareSelect
          label={t('view')}
          size="s"
          value={view}
          onChange={(diagramView) => set({ diagramView })}
          options={views.map(({ id, title }) => ({ value: id, label: pick(title) }))}
        />
      </div>
      <SegmentedControl
        label={t('direction')}
        size="s"
        value={options.direction ?? automatic}
        onChange={(chosen) => change({ direction: chosen === automatic ? undefined : chosen })}
        segments={[
          { value: automatic, label: t('auto') },
          { value: 'LR', label: 'LR' },
          { value: 'TD', label: 'TD' },
        ]}
      />
      <SegmentedControl
        label={t('theme')}
        size="s"
        iconsOnly
        value={options.theme ?? automatic}
        onChange={(chosen) => change({ theme: chosen === automatic ? undefined : chosen })}
        segments={[
          { value: automatic, label: t('themeAuto'), icon: SunMoon },
          { value: 'light', label: t('themeLight'), icon: Sun },
          { value: 'dark', label: t('themeDark'), icon: Moon },
          { value: 'both', label: t('themeBoth'), icon: Contrast },
        ]}
      />
      <DiagramOptions />
    </>
  );
}

/** Buttons to copy and download the diagram. */
function Files({ pageTheme }: DiagramToolbarProps): ReactNode {
  const t = useTexts(texts);
  const view = useSession((state) => state.diagramView);
  const reader = useLanguage();
  const { busy, copy, copyPicture, download } = useDocFiles<FormatId>(
    (topology, format, choices) =>
      docFile(topology, view, format, { reader, readerTheme: pageTheme, ...choices }),
    view,
  );
  const scale = usePreferences((state) => state.pictureScale);
  const carry = usePreferences((state) => state.carryDesign);
  const set = usePreferences((state) => state.set);
  const carried: readonly MenuItem[] = [
    { kind: 'separator', id: 'before-carry' },
    {
      kind: 'checkbox',
      id: 'carry',
      label: t('carry'),
      checked: carry,
      onCheckedChange: (checked) => set({ carryDesign: checked }),
    },
  ];
  return (
    <div className={styles['group']}>
      {busy !== null && <Spinner label={t('making', { format: t(`formats.${busy}`) })} showLabel />}
      <Menu
        align="end"
        trigger={
          <Button size="s" icon={ClipboardCopy} opensMenu>
            {t('copy')}
          </Button>
        }
        menu={
          <MenuEntries
            items={[
              ...copiedFormats.map((format) => ({
                id: format,
                label: t(`formats.${format}`),
                onSelect: () => copy(format),
              })),
              { id: 'picture', label: t('copyPicture'), onSelect: copyPicture },
              ...carried,
            ]}
          />
        }
      />
      <Menu
        align="end"
        trigger={
          <Button size="s" icon={Download} opensMenu disabled={busy !== null}>
            {t('download')}
          </Button>
        }
        menu={
          <MenuEntries
            items={[
              ...(['picture', 'document'] as const).flatMap((group): MenuItem[] => [
                { kind: 'heading', id: group, label: t(group) },
                ...savedFormats[group].map((format) => ({
                  id: format,
                  label: t(`formats.${format}`),
                  onSelect: () => void download(format),
                })),
              ]),
              { kind: 'separator', id: 'before-scale' },
              {
                kind: 'radio-group',
                id: 'scale',
                label: t('scale'),
                value: String(scale),
                options: scales.map((each) => ({ id: String(each), label: `${each}×` })),
                onValueChange: (chosen) => set({ pictureScale: Number(chosen) }),
              },
              ...carried,
            ]}
          />
        }
      />
    </div>
  );
}
