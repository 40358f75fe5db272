import { Workflow } from 'lucide-react';
import { useMemo, useState, type ReactNode } from 'react';
import { drawView, viewOf } from '../../../picture/mermaid/registry.ts';
import type { Diagram } from '../../../picture/mermaid/view.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { useNarrowPanel } from '../../platform/react/narrow.ts';
import { useTheme } from '../../platform/react/theme.ts';
import { useCodeLabels } from '../../platform/react/code-labels.ts';
import {
  useDocument,
  useLanguage,
  useSession,
  useText,
  useTopologyIndex,
} from '../../platform/react/workspace.tsx';
import { changedLines } from '../../../change/changed-lines.ts';
import { CodeView } from '../../ui/code-view/code-view.tsx';
import { EmptyState } from '../../ui/empty-state.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import { SplitPane } from '../../ui/split-pane.tsx';
import { testIds } from '../../ui/test-ids.ts';
import styles from './diagram.module.css';
import type { DiagramTheme } from '../../platform/mermaid-renderer.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useTranslations } from '../../platform/react/use-translations.ts';
import { DiagramToolbar } from './diagram-toolbar.tsx';
import { LivePicture } from './live-picture.tsx';
import { MermaidEditor } from './mermaid-editor.tsx';
import { texts } from './texts.ts';
import { isSimulating } from '../../store/mode.ts';

/** Shows a view of the design as a picture and as Mermaid text. */
export function MermaidPanel(): ReactNode {
  const t = useTexts(texts);
  const empty = useDocument(
    ({ topology }) =>
      topology.components.length + topology.hosts.length + topology.endpoints.length === 0,
  );
  const view = useSession((state) => state.diagramView);
  const language = useLanguage();
  const own = useDocument(({ topology }) => topology.views[view]?.language);
  const ready = useTranslations(own ?? language);
  const pageTheme = useTheme();
  if (empty) return <EmptyState icon={Workflow} title={t('empty')} text={t('emptyText')} />;
  return (
    <div className={styles['panel']} data-testid={testIds.diagram}>
      <DiagramToolbar pageTheme={pageTheme} />
      {ready && <MermaidDiagram pageTheme={pageTheme} />}
    </div>
  );
}

/** Width of the text pane in CSS pixels, kept while the panel is closed. */
let textWidth = 380;
/** Its height, if it is below the picture. */
let textHeight = 340;

/** A Mermaid view as a picture and as text. */
function MermaidDiagram({ pageTheme }: { readonly pageTheme: DiagramTheme }): ReactNode {
  const t = useTexts(texts);
  const { pick } = useText();
  const chosen = useSession((state) => state.diagramView);
  const saved = useDocument((state) => state.topology.views[chosen]?.theme);
  const { diagram, changed } = useDiagram();
  const labels = useCodeLabels();
  const simulating = useSession(isSimulating);
  const narrow = useNarrowPanel();
  const [size, setSize] = useState({ width: textWidth, height: textHeight });
  const title = pick(viewOf(chosen).title);
  const label = t('text', { view: title });
  const theme = saved === undefined || saved === 'both' ? pageTheme : saved;
  return (
    <>
      <DiagramNotes diagram={diagram} />
      <div className={styles['panes']}>
        <SplitPane
          label={t('resize')}
          sized="second"
          orientation={narrow ? 'vertical' : 'horizontal'}
          size={narrow ? size.height : size.width}
          min={narrow ? 60 : 200}
          max={1200}
          minRest={narrow ? 120 : 240}
          onSizeChange={(next) => {
            if (narrow) textHeight = next;
            else textWidth = next;
            setSize({ width: textWidth, height: textHeight });
          }}
          first={<LivePicture text={diagram.text} theme={theme} title={title} />}
          second={
            simulating ? (
              <CodeView text={diagram.text} language="mermaid" ariaLabel={label} labels={labels} />
            ) : (
              <MermaidEditor view={chosen} diagram={diagram} changed={changed} label={label} />
            )
          }
        />
      </div>
    </>
  );
}

function DiagramNotes({ diagram }: { diagram: Diagram }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  if (diagram.notes.length === 0) return null;
  return (
    <ul className={styles['notes']} aria-label={t('notes')}>
      {diagram.notes.map((note, at) => (
        // oxlint-disable-next-line react/no-array-index-key -- notes have no identity but their place
        <li key={at}>
          <SeverityIcon severity="info" />
          {say(note)}
        </li>
      ))}
    </ul>
  );
}

/** The selected view, and the numbers of the lines that the last edit changed. */
function useDiagram(): { diagram: Diagram; changed: readonly number[] } {
  const { language } = useText();
  const index = useTopologyIndex();
  const before = useDocument((state) => state.history.past.at(-1)?.topology);
  const view = useSession((state) => state.diagramView);
  const diagram = useMemo(
    () => drawView(index, view, { reader: language }),
    [index, view, language],
  );
  const changed = useMemo(
    () =>
      before === undefined
        ? []
        : changedLines(
            drawView(indexTopology(before), view, { reader: language }).text,
            diagram.text,
          ).changed,
    [before, view, language, diagram],
  );
  return { diagram, changed };
}
