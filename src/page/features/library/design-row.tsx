import { CopyPlus, Download, Pencil, RotateCcw, Trash2 } from 'lucide-react';
import { useEffect, useRef, useState, type ReactElement, type RefObject } from 'react';
import { fileSlug } from '../../../format/slug.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { saveFile } from '../../platform/files.ts';
import { DesignPicture } from '../../platform/react/design-picture.tsx';
import type { StoredDesign } from '../../platform/stored-design.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useStoredDesign } from '../../platform/react/use-stored-design.ts';
import { useDateTimeFormat } from '../../platform/react/use-date-time-format.ts';
import { Badge } from '../../ui/badge.tsx';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import { TextField } from '../../ui/text-field.tsx';
import styles from './library.module.css';
import { texts } from './texts.ts';

interface DesignRowProps {
  readonly design: StoredDesign;
  /** Whether the design is open on the canvas. */
  readonly current: boolean;
  readonly onOpen: (topology: Topology) => void;
  /** Opens the readable parts of a damaged design. */
  readonly onRescue: () => void;
  readonly onRename: (name: string) => void;
  readonly onDuplicate: () => void;
  readonly onTrash: () => void;
  readonly onRestore: () => void;
  readonly onRemove: () => void;
}

/**
 * A design in the library. It shows only its name until it scrolls into view, because there can be
 * many.
 */
export function DesignRow(props: DesignRowProps): ReactElement {
  const t = useTexts(texts);
  const row = useRef<HTMLLIElement>(null);
  const seen = useHasBeenVisible(row);
  const name = props.design.name || t('unnamed');
  return (
    <li ref={row} className={styles['row']} aria-label={name}>
      {seen ? (
        <DesignRowContent {...props} name={name} />
      ) : (
        <>
          <span className={styles['frame']} />
          <h3 className={styles['name']}>{name}</h3>
          <div className={styles['tools']} />
        </>
      )}
    </li>
  );
}

/** The picture of a design and its buttons. */
function DesignRowContent(props: DesignRowProps & { readonly name: string }): ReactElement {
  const t = useTexts(texts);
  const { design, name, current, onOpen } = props;
  const { topology, error } = useStoredDesign(design);
  const [renaming, setRenaming] = useState(false);
  const time = useDateTimeFormat();
  const inTrash = design.trashedAt !== undefined;
  return (
    <>
      <span className={styles['frame']}>
        {topology !== null && topology.hosts.length + topology.failureDomains.length > 0 && (
          <DesignPicture topology={topology} className={styles['picture']} />
        )}
      </span>
      <div className={styles['words']}>
        {renaming ? (
          <RenameField
            name={design.name}
            onDone={(next) => {
              setRenaming(false);
              if (next !== null) props.onRename(next);
            }}
          />
        ) : (
          <h3 className={styles['name']}>
            {name} {current && <Badge>{t('openNow')}</Badge>}
          </h3>
        )}
        <p className={styles['facts']}>
          <span>
            {design.trashedAt === undefined
              ? t('changed', { date: time(design.savedAt) })
              : t('inTrashSince', { date: time(design.trashedAt) })}
          </span>
          {topology !== null && <span>{t('hosts', { count: topology.hosts.length })}</span>}
        </p>
        {error !== null && (
          <p className={styles['damaged']}>
            <SeverityIcon severity="error" /> {t('damaged', { reason: error })}
          </p>
        )}
      </div>
      <div className={styles['tools']}>
        {inTrash ? (
          <Button
            icon={RotateCcw}
            size="s"
            aria-label={t('restoreNamed', { name })}
            onClick={props.onRestore}
          >
            {t('restore')}
          </Button>
        ) : error !== null ? (
          <Button size="s" aria-label={t('rescueNamed', { name })} onClick={props.onRescue}>
            {t('rescue')}
          </Button>
        ) : (
          <Button
            size="s"
            disabled={topology === null}
            aria-label={t('openNamed', { name })}
            onClick={() => topology !== null && onOpen(topology)}
          >
            {t('open')}
          </Button>
        )}
        {error !== null && (
          <IconButton
            icon={Download}
            label={t('saveText', { name })}
            onClick={() =>
              saveFile(`${fileSlug(name, 'design')}.damaged.txt`, design.text, 'text/plain')
            }
          />
        )}
        {!inTrash && (
          <>
            <IconButton
              icon={Pencil}
              label={t('renameNamed', { name })}
              disabled={topology === null}
              onClick={() => setRenaming(true)}
            />
            <IconButton
              icon={CopyPlus}
              label={t('duplicateNamed', { name })}
              disabled={topology === null}
              onClick={props.onDuplicate}
            />
          </>
        )}
        <IconButton
          icon={Trash2}
          label={t(inTrash ? 'removeNamed' : 'trashNamed', { name })}
          onClick={inTrash ? props.onRemove : props.onTrash}
        />
      </div>
    </>
  );
}

function RenameField(props: { name: string; onDone: (name: string | null) => void }): ReactElement {
  const t = useTexts(texts);
  const [name, setName] = useState(props.name);
  const input = useRef<HTMLInputElement>(null);
  const done = useRef(false);
  useEffect(() => input.current?.select(), []);
  const finish = (next: string | null): void => {
    // Runs only once. Removing the focused field triggers `blur`, which would commit a second time.
    if (done.current) return;
    done.current = true;
    props.onDone(next === null || next.trim() === '' || next === props.name ? null : next.trim());
  };
  return (
    <TextField
      label={t('name')}
      layout="bare"
      inputRef={input}
      value={name}
      maxLength={512}
      onChange={setName}
      onCommit={() => finish(name)}
      onCancel={() => finish(null)}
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
