import { ClipboardCheck, File, FileText } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { isLocalOnlyUrl } from '../../../design/share/own-computer.ts';
import type { PageFormat } from '../../../report/page-file.ts';
import { pageAddress } from '../../platform/browser/page-address.ts';
import { useAction } from '../../platform/react/actions.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useDocument, usePreferences, useWorkspace } from '../../platform/react/workspace.tsx';
import { BareSelect } from '../../ui/select.tsx';
import { downloadDesignDocument, downloadDesignReview } from './downloads.ts';
import { ExportRow } from './export-row.tsx';
import { TableExport } from './table-export.tsx';
import { texts } from './texts.ts';

const formats = [
  { value: 'markdown', label: 'Markdown' },
  { value: 'html', label: 'HTML' },
  { value: 'asciidoc', label: 'AsciiDoc' },
  { value: 'hugo', label: 'Hugo' },
] as const;

/** The rows for the Word page, the document, the design review and the tables. */
export function DocumentExports(): ReactNode {
  const t = useTexts(texts);
  const workspace = useWorkspace();
  // Documents and tables need at least one component. Pictures and links do not.
  const disabled = useDocument((state) => state.topology.components.length === 0);
  const page = useAction('copy-document');
  const review = useAction('download-review');
  const [format, setFormat] = useState<PageFormat>('markdown');
  const [reviewFormat, setReviewFormat] = useState<PageFormat>('markdown');
  const includeDesign = usePreferences((state) => state.includeDesign);
  // A hosted Quorate ends a document with a link to the design. HTML also embeds the design.
  const hasLink = includeDesign && !isLocalOnlyUrl(pageAddress());
  const hasDesign = format === 'html' ? includeDesign : hasLink;
  const aboutDocument = format === 'markdown' ? 'document.withMermaid' : 'document.about';
  const select = { size: 's', disabled, options: formats } as const;
  return (
    <>
      <ExportRow
        icon={FileText}
        name={t('page.name')}
        about={t(hasLink ? 'document.withDesign' : 'page.about')}
        button={{ children: t('copy'), disabled, onClick: page.run }}
      />
      <ExportRow
        icon={File}
        name={t('document.name')}
        about={t(hasDesign ? 'document.withDesign' : aboutDocument)}
        button={{
          children: t('download'),
          disabled,
          onClick: () => void downloadDesignDocument(workspace, format),
        }}
      >
        <BareSelect label={t('document.format')} value={format} onChange={setFormat} {...select} />
      </ExportRow>
      <ExportRow
        icon={ClipboardCheck}
        name={t('review.name')}
        about={t('review.about')}
        button={{
          children: t('download'),
          disabled,
          onClick:
            reviewFormat === 'markdown'
              ? review.run
              : () => void downloadDesignReview(workspace, reviewFormat),
        }}
      >
        <BareSelect
          label={t('review.format')}
          value={reviewFormat}
          onChange={setReviewFormat}
          {...select}
        />
      </ExportRow>
      <TableExport disabled={disabled} />
    </>
  );
}
