import { Copy, Download } from 'lucide-react';
import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { addressTable } from '../../../report/addresses.ts';
import { fileSlug } from '../../../format/slug.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { captionOf } from '../../../picture/files/drawn/caption.ts';
import {
  linkDesign,
  linkPicture,
  type LinkingFormat,
} from '../../../picture/files/drawn/link-picture.ts';
import { tableForPage } from '../../../report/blocks/print-markdown.ts';
import { designLink } from '../../platform/design-link.ts';
import { docFile, drawnFile } from '../../platform/doc-file.ts';
import { useCopyText } from '../../platform/react/copy-text.ts';
import { useDocFiles } from '../../platform/react/doc-files.ts';
import { useDrawnOptions, type PictureChoices } from '../../platform/react/drawn-options.ts';
import {
  useDocument,
  useLanguage,
  usePreferences,
  useSession,
  useTopologyIndex,
} from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { ExportOutput } from './export-tab.tsx';
import styles from './export.module.css';
import { FailuresChoice, type FailuresProps } from './failures.tsx';
import { LinkChoice } from './link-choice.tsx';
import { PublishedPreview } from './published-preview.tsx';
import { texts } from './texts.ts';

export interface PageDocumentProps extends FailuresProps {
  readonly target: LinkingFormat | 'html' | 'mermaid';
}

const copied: Localized = { en: 'Text copied.' };

/** The design for a page: text to paste and the picture that it shows. */
export function PageDocument({ target, ...failures }: PageDocumentProps): ReactNode {
  const t = useTexts(texts);
  const language = useLanguage();
  const copyText = useCopyText();
  const [withLink, setWithLink] = useState(true);
  const [withHosts, setWithHosts] = useState(false);
  const [forMdx, setForMdx] = useState(false);
  const options = useDrawnOptions(false, failures.withFailures);
  const linking = target === 'html' || target === 'mermaid' ? undefined : target;
  const linked = usePageText(linking, withLink, withHosts, options);
  const mermaid = useMermaidText(target === 'mermaid', forMdx);
  const text = target === 'mermaid' ? mermaid : linked;
  const { busy, download } = useDocFiles<'svg' | 'html' | 'mermaid'>((topology, format, choices) =>
    format === 'mermaid'
      ? docFile(topology, 'cluster', format, { reader: language, forDocument: true, ...choices })
      : drawnFile(topology, format, { ...options, ...choices }),
  );
  const file = target === 'html' || target === 'mermaid' ? target : 'svg';
  return (
    <ExportOutput
      actions={
        <>
          {text !== null && (
            <Button icon={Copy} onClick={() => copyText(text, message(copied))}>
              {t('document.copy')}
            </Button>
          )}
          <Button
            variant="primary"
            icon={Download}
            disabled={busy !== null}
            onClick={() => void download(file)}
          >
            {t('download')}
          </Button>
        </>
      }
    >
      <div className={styles['choices']}>
        {linking !== undefined && <LinkChoice checked={withLink} onChange={setWithLink} />}
        {linking !== undefined && (
          <Checkbox label={t('document.hosts')} checked={withHosts} onChange={setWithHosts} />
        )}
        {target === 'mermaid' ? (
          <Checkbox label={t('document.mdx')} checked={forMdx} onChange={setForMdx} />
        ) : (
          <FailuresChoice {...failures} />
        )}
      </div>
      {text !== null && (
        <TextField
          label={linking === undefined ? t('document.mermaidText') : t('document.text')}
          hint={linking === undefined ? undefined : t(`document.folders.${linking}`)}
          mono
          readOnly
          rows={linking === undefined ? 20 : withHosts ? 12 : 4}
          value={text}
          onChange={() => undefined}
        />
      )}
      {target !== 'mermaid' && <PublishedPreview options={options} />}
    </ExportOutput>
  );
}

/** The text that shows the picture in a page. Null without a format. */
function usePageText(
  format: LinkingFormat | undefined,
  withLink: boolean,
  withHosts: boolean,
  options: PictureChoices,
): string | null {
  const index = useTopologyIndex();
  const verdict = useSession((state) => state.assessment?.statement);
  return useMemo(() => {
    if (format === undefined) return null;
    const { topology } = index;
    const { played, language } = options;
    const caption = captionOf(index, { played, language }, verdict ?? null);
    const file = `${fileSlug(topology.metadata.name, 'design')}.svg`;
    const link = withLink ? designLink(topology, language) : undefined;
    return [
      linkPicture(format, { ...caption, index, language }, file),
      ...(withHosts ? [tableForPage(format, addressTable(index, options))] : []),
      ...(link === undefined ? [] : [linkDesign(format, link.label, link.url)]),
    ].join('\n');
  }, [format, withLink, withHosts, index, verdict, options]);
}

/** The block of the cluster's diagram. */
function useMermaidText(wanted: boolean, noComment: boolean): string | null {
  const reader = useLanguage();
  const topology = useDocument((state) => state.topology);
  const carry = usePreferences((state) => state.carryDesign);
  const [text, setText] = useState<string | null>(null);
  useEffect(() => {
    let isCurrent = true;
    if (wanted) {
      void docFile(topology, 'cluster', 'markdown', {
        reader,
        carry,
        noComment,
        forDocument: true,
      }).then(({ content }) => {
        if (isCurrent) setText(content.toString());
      });
    }
    return () => {
      isCurrent = false;
    };
  }, [wanted, noComment, topology, reader, carry]);
  return text;
}
