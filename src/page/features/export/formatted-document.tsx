import { Copy, Download } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import type { DesignPage } from '../../../report/design-page.ts';
import { useAction } from '../../platform/react/actions.tsx';
import { copyDocument } from '../../platform/react/copy-document.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useDocument, useLanguage, useWorkspace } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Failure } from '../../ui/failure.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import { ExportOutput } from './export-tab.tsx';
import { LinkChoice } from './link-choice.tsx';
import { Blocks, Paper } from './paper.tsx';
import { texts } from './texts.ts';

/** The design as one page: formatted for the clipboard, or as the Markdown of the design review. */
export function FormattedDocument({ isReview }: { readonly isReview: boolean }): ReactNode {
  const t = useTexts(texts);
  const workspace = useWorkspace();
  const language = useLanguage();
  const topology = useDocument((state) => state.topology);
  const review = useAction('download-review');
  const [withLink, setWithLink] = useState(true);
  const { result, error } = useJob('documentPage', { topology, language });
  const copy = (): void => void copyDocument(workspace, language, { withLink, known: result });
  return (
    <ExportOutput
      actions={
        isReview ? (
          <Button variant="primary" icon={Download} disabled={!review.enabled} onClick={review.run}>
            {review.label}
          </Button>
        ) : (
          <Button variant="primary" icon={Copy} onClick={copy}>
            {t('document.copyPage')}
          </Button>
        )
      }
    >
      {isReview ? (
        <p>{t('document.reviewAdds')}</p>
      ) : (
        <LinkChoice checked={withLink} onChange={setWithLink} />
      )}
      {error !== null && <Failure>{t('document.failed', { error })}</Failure>}
      {result === null && error === null && <Spinner label={t('document.writing')} showLabel />}
      {result !== null && <Page page={result} />}
    </ExportOutput>
  );
}

function Page({
  page: { title, lead, picture, tables, problems },
}: {
  readonly page: DesignPage;
}): ReactNode {
  return (
    <Paper>
      <Blocks blocks={[{ kind: 'heading', level: 1, text: title }, ...lead]} />
      <img
        src={`data:image/svg+xml;charset=utf-8,${encodeURIComponent(picture.svg)}`}
        alt={picture.description}
        width={picture.width}
        height={picture.height}
      />
      <Blocks blocks={[...tables, ...problems]} />
    </Paper>
  );
}
