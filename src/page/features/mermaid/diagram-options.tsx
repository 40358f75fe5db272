import { SlidersHorizontal } from 'lucide-react';
import type { ReactNode } from 'react';
import { viewOf } from '../../../picture/mermaid/registry.ts';
import { useSession } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Menu, MenuEntries } from '../../ui/menu.tsx';
import type { MenuItem } from '../../ui/menu-items.tsx';
import { useViewOptions, type ViewChange } from './use-view-options.ts';
import { texts } from './texts.ts';

const automatic = 'auto';

/** Options of the view, except direction and theme. Stored in the design, so undo applies. */
export function DiagramOptions(): ReactNode {
  const t = useTexts(texts);
  const view = useSession((state) => state.diagramView);
  const { options, change } = useViewOptions();
  const { details, groupings } = viewOf(view);
  const items: MenuItem[] = [];
  if (details.length > 1) {
    items.push({
      kind: 'radio-group',
      id: 'detail',
      label: t('detail'),
      value: options.detail ?? 'components',
      options: details.map((id) => ({ id, label: t(`details.${id}`) })),
      onValueChange: (id) => change({ detail: details.find((each) => each === id) }),
    });
  }
  if (groupings.length > 1) {
    items.push({
      kind: 'radio-group',
      id: 'grouping',
      label: t('grouping'),
      value: options.grouping ?? 'host',
      options: groupings.map((id) => ({ id, label: t(`groupings.${id}`) })),
      onValueChange: (id) => change({ grouping: groupings.find((each) => each === id) }),
    });
  }
  items.push(
    {
      kind: 'radio-group',
      id: 'language',
      label: t('language'),
      value: options.language ?? automatic,
      options: [
        { id: automatic, label: t('languageAuto') },
        { id: 'en', label: 'English' },
        { id: 'zh', label: '中文' },
      ],
      onValueChange: (id) => change({ language: languageOf(id) }),
    },
    { kind: 'separator', id: 'before-colours' },
    {
      kind: 'checkbox',
      id: 'colours',
      label: t('colours'),
      checked: options.colours ?? true,
      onCheckedChange: (checked) => change({ colours: checked ? undefined : false }),
    },
  );
  return (
    <Menu
      trigger={
        <Button size="s" icon={SlidersHorizontal} opensMenu>
          {t('options')}
        </Button>
      }
      menu={<MenuEntries items={items} />}
    />
  );
}

function languageOf(id: string): ViewChange['language'] {
  return id === 'en' || id === 'zh' ? id : undefined;
}
