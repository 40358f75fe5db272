import { Columns2, CopyPlus, Download, Pencil, RotateCcw, Trash2 } from 'lucide-react';
import { useEffect, useId, useRef, useState, type ReactElement, type RefObject } from 'react';
import { fileSlug } from '../../../format/slug.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { saveFile } from '../../platform/browser/files.ts';
import { DesignPicture } from '../../platform/react/design-picture.tsx';
import { DraftField, nameNeeded } from '../../fields/draft-field.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useDateTimeFormat } from '../../platform/react/use-date-time-format.ts';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import styles from './library.module.css';
import { texts } from './texts.ts';
import type { ListedDesign } from '../../platform/storage/listed-design.ts';
import { hasContent } from '../../../design/model/has-content.ts';
import { DesignVerdict } from './design-verdict.tsx';

interface DesignRowProps {
  readonly design: ListedDesign;
  /** Whether the design is open on the canvas. */
  readonly current: boolean;
  /** False for an open design that the storage lacks, such as a blank one. */
  readonly isStored: boolean;
  readonly onOpen: (topology: Topology) => void;
  /** Opens the readable parts of a damaged design. */
  readonly onRescue: () => void;
  readonly onRename: (name: string) => void;
  readonly onDuplicate: () => void;
  /** Absent if there is nothing to compare the design with. */
  readonly onCompare: (() => void) | undefined;
  readonly onTrash: () => void;
  readonly onRestore: () => void;
  readonly onRemove: () => void;
}

/** A design in the list. It is drawn and judged once it scrolls into view, as there can be many. */
export function DesignRow(props: DesignRowProps): ReactElement {
  const t = useTexts(texts);
  const { design, current, onOpen } = props;
  const { topology, title: name, subtitle, trashedAt } = design;
  const row = useRef<HTMLLIElement>(null);
  const seen = useHasBeenVisible(row);
  const about = useId();
  const [renaming, setRenaming] = useState(false);
  const time = useDateTimeFormat();
  const isDrawn = seen && topology !== null && hasContent(topology);
  return (
    <li ref={row} className={styles['row']} aria-label={name} aria-current={current}>
      <span className={styles['frame']}>
        {isDrawn && <DesignPicture topology={topology} className={styles['picture']} />}
      </span>
      <div className={styles['head']}>
        {renaming ? (
          <RenameField name={name} onRename={props.onRename} onEnd={() => setRenaming(false)} />
        ) : topology === null || trashedAt !== undefined ? (
          <b className={styles['name']}>{name}</b>
        ) : (
          <button
            type="button"
            className={styles['name']}
            aria-label={t('openNamed', { name })}
            aria-describedby={about}
            onClick={() => onOpen(topology)}
          >
            {name}
          </button>
        )}
      </div>
      <div id={about} className={styles['words']}>
        {topology === null ? (
          <span className={styles['damaged']}>
            <SeverityIcon severity="error" /> {t('damaged', { reason: subtitle })}
          </span>
        ) : (
          <>
            <span className={styles['subtitle']}>{subtitle}</span>
            {isDrawn ? (
              <DesignVerdict topology={topology} />
            ) : (
              <span className={styles['verdict']} />
            )}
          </>
        )}
      </div>
      <span className={styles['date']}>
        {current ? t('openNow') : time(trashedAt ?? design.savedAt)}
      </span>
      <div className={styles['tools']}>
        <DesignRowButtons {...props} onStartRename={() => setRenaming(true)} />
      </div>
    </li>
  );
}

function DesignRowButtons(props: DesignRowProps & { onStartRename: () => void }): ReactElement {
  const t = useTexts(texts);
  const { topology, title: name, text, trashedAt } = props.design;
  const inTrash = trashedAt !== undefined;
  return (
    <>
      {inTrash ? (
        <Button
          icon={RotateCcw}
          size="s"
          aria-label={t('restoreNamed', { name })}
          onClick={props.onRestore}
        >
          {t('restore')}
        </Button>
      ) : topology === null ? (
        <Button size="s" aria-label={t('rescueNamed', { name })} onClick={props.onRescue}>
          {t('rescue')}
        </Button>
      ) : (
        <>
          {props.onCompare && (
            <Button
              size="s"
              variant="ghost"
              icon={Columns2}
              aria-label={t('compareNamed', { name })}
              onClick={props.onCompare}
            >
              {t('compare')}
            </Button>
          )}
          <IconButton
            size="s"
            icon={Pencil}
            label={t('renameNamed', { name })}
            onClick={props.onStartRename}
          />
          <IconButton
            size="s"
            icon={CopyPlus}
            label={t('duplicateNamed', { name })}
            disabled={!hasContent(topology)}
            onClick={props.onDuplicate}
          />
        </>
      )}
      {topology === null && (
        <IconButton
          size="s"
          icon={Download}
          label={t('saveText', { name })}
          onClick={() => saveFile(`${fileSlug(name, 'design')}.damaged.txt`, text, 'text/plain')}
        />
      )}
      <IconButton
        size="s"
        icon={Trash2}
        label={t(inTrash ? 'removeNamed' : 'trashNamed', { name })}
        disabled={!props.isStored}
        onClick={inTrash ? props.onRemove : props.onTrash}
      />
    </>
  );
}

function RenameField(props: {
  name: string;
  onRename: (name: string) => void;
  onEnd: () => void;
}): ReactElement {
  const t = useTexts(texts);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.select(), []);
  return (
    <DraftField
      label={t('name')}
      layout="bare"
      inputRef={input}
      value={props.name}
      maxLength={512}
      write={(name) => {
        if (name === '') return nameNeeded;
        if (name !== props.name) props.onRename(name);
        return undefined;
      }}
      onEnd={props.onEnd}
    />
  );
}

/** Whether an element has been in view, or within 400 pixels of it. */
function useHasBeenVisible(element: RefObject<HTMLElement | null>): boolean {
  const [seen, setSeen] = useState(false);
  useEffect(() => {
    if (element.current === null) return undefined;
    const observer = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && setSeen(true),
      { rootMargin: '400px' },
    );
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  return seen;
}
