import { FileText, Image, Link, Package } from 'lucide-react';
import { useRef, useState, type ReactNode } from 'react';
import { useDocument, useSession } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { TabPanel, Tabs } from '../../ui/tabs.tsx';
import { ConfigsTab } from './configs-tab.tsx';
import { DocumentTab } from './document-tab.tsx';
import { LinkTab } from './link-tab.tsx';
import { PictureTab } from './picture-tab.tsx';
import { texts } from './texts.ts';

/** Everything that leaves the page, as its readers will see it. */
export function ExportDialog(): ReactNode {
  const t = useTexts(texts);
  const set = useSession((state) => state.set);
  const [tab, setTab] = useState(
    useSession((state) => (state.dialog?.id === 'share' ? 'link' : 'picture')),
  );
  const hasComponents = useDocument(({ topology }) => topology.components.length > 0);
  const copyLink = useRef<HTMLButtonElement>(null);
  const [withFailures, onWithFailures] = useState(true);
  const failures = { withFailures, onWithFailures };
  const close = (): void => set({ dialog: null });
  return (
    <Dialog size="xl" look="tabs" flush onClose={close} title={t('title')} initialFocus={copyLink}>
      <Tabs
        label={t('title')}
        value={tab}
        onValueChange={setTab}
        tabs={[
          { value: 'picture', label: t('tabs.picture'), icon: Image },
          { value: 'document', label: t('tabs.document'), icon: FileText },
          ...(hasComponents ? [{ value: 'configs', label: t('tabs.configs'), icon: Package }] : []),
          { value: 'link', label: t('tabs.link'), icon: Link },
        ]}
      >
        <TabPanel value="picture">
          <PictureTab {...failures} />
        </TabPanel>
        <TabPanel value="document">
          <DocumentTab {...failures} />
        </TabPanel>
        <TabPanel value="configs">
          <ConfigsTab />
        </TabPanel>
        <TabPanel value="link">
          <LinkTab copyButton={copyLink} />
        </TabPanel>
      </Tabs>
    </Dialog>
  );
}
