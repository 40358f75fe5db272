import { FlaskConical, Plus, Spline } from 'lucide-react';
import { soleComponent } from '../../../design/layout/layout.ts';
import { isDevice } from '../../../design/model/load-balancing/devices.ts';
import { roleNames } from '../../../picture/words.ts';
import { useAction, type ActionId, type ActionView } from '../../platform/react/actions.tsx';
import { useEdit } from '../../platform/react/edit.ts';
import { useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { paletteChoices } from '../../store/place-item.ts';
import { simulationWithFailure } from '../../store/simulation.ts';
import type { MenuItem } from '../../ui/menu-items.tsx';
import { elementOfLine } from './scene/links.ts';
import { cardNameOf } from '../../../design/graph/name-of.ts';
import type { Scene } from './scene/use-scene.ts';
import { useAddMenuItems } from './use-add-menu-items.ts';
import { texts } from './texts.ts';
import { startSimulation } from '../../platform/react/start-simulation.ts';

/** The most links in the submenu. More would make it longer than the page. */
const mostLinks = 20;

/** Where the menu was opened: on an element, or on the open canvas. */
export interface MenuPlace {
  readonly id: string | undefined;
}

/** The menu items for an element or for the canvas. Empty while the menu is closed. */
export function useCanvasMenu(scene: Scene, place: MenuPlace | null): readonly MenuItem[] {
  const t = useTexts(texts);
  const { pick } = useText();
  const workspace = useWorkspace();
  const { session } = workspace;
  const edit = useEdit();
  const { index } = scene;
  const additions = useAddMenuItems();
  const rename = useActionMenuItem('rename-selection');
  const connect = useActionMenuItem('connect-to');
  const move = useActionMenuItem('move-to');
  const remove = useActionMenuItem('delete-selection');
  const frame = useActionMenuItem('zoom-to-selection');
  const copy = useActionMenuItem('copy-selection');
  const cut = useActionMenuItem('cut-selection');
  const paste = useActionMenuItem('paste');
  const duplicate = useActionMenuItem('duplicate-selection');
  const ungroup = useActionMenuItem('ungroup');
  const spread = useActionMenuItem('spread-over-zones');
  const whole = [
    useActionMenuItem('select-all'),
    useActionMenuItem('fit-view'),
    useActionMenuItem('tidy-layout'),
    useActionMenuItem('undo'),
    useActionMenuItem('redo'),
  ];

  if (place === null) return [];
  const { id } = place;

  const submenu = (items: readonly MenuItem[]): MenuItem[] =>
    items.length === 0
      ? []
      : [{ kind: 'submenu', id: 'add', icon: Plus, label: t('menu.add'), items }];

  if (id === undefined) {
    return [
      ...submenu(additions(paletteChoices, () => ({}))),
      paste,
      { kind: 'separator', id: 'after-add' },
      ...whole,
    ];
  }
  if (scene.layout.stackOf.has(id)) return [move, duplicate, copy, cut, remove];
  if (scene.layout.shapes.get(id)?.kind === 'service')
    return [rename, frame, { kind: 'separator', id: 'before-delete' }, remove];
  const link = index.topology.links.find((each) => each.id === id);
  const host = index.hosts.has(id) && !isDevice(id) ? id : undefined;
  const domain = index.domains.has(id) ? id : undefined;
  const children =
    host !== undefined
      ? additions(
          paletteChoices.filter(({ make }) => ['component', 'service', 'note'].includes(make)),
          () => ({ host }),
        )
      : domain !== undefined
        ? additions(
            paletteChoices.filter(({ make }) => make !== 'endpoint'),
            () => ({ failureDomain: domain }),
          )
        : [];
  const modes: MenuItem[] =
    link?.kind !== 'forwards'
      ? []
      : [
          {
            kind: 'radio-group',
            id: 'mode',
            value: link.mode,
            options: (['active', 'standby'] as const).map((mode) => ({
              id: mode,
              label: t(`menu.${mode}`),
            })),
            onValueChange: (mode) =>
              edit({ type: 'update-element', collection: 'links', id, patch: { mode } }),
          },
          { kind: 'separator', id: 'after-mode' },
        ];
  const named = index.elements.has(id) && link === undefined;
  const canFail = named && !index.clusters.has(id);
  const { host: card = id, kind: role } = index.components.get(id) ?? {};
  const name = cardNameOf(index, card);
  const whatIf: MenuItem[] = canFail
    ? [
        {
          id: 'what-if',
          label: t('menu.whatIf', {
            name: role ? t('roleOnHost', { name: pick(roleNames[role]), host: name }) : name,
          }),
          icon: FlaskConical,
          onSelect: () => startSimulation(workspace, simulationWithFailure(id)),
        },
        { kind: 'separator', id: 'after-what-if' },
      ]
    : [];
  const movable = named && !index.endpoints.has(id) && !index.clusters.has(id);
  // A host with one component is one shape, so its menu has the links of the component.
  const sole = soleComponent(index, id);
  const ids = [id, ...(sole === undefined ? [] : [sole.id])];
  const links = linkMenuItems(scene, ids, (chosen) => session.getState().select([chosen]));
  return [
    ...whatIf,
    ...submenu(children),
    ...modes,
    ...(named && domain === undefined && !isDevice(id) ? [connect] : []),
    ...(links.length === 0
      ? []
      : [
          {
            kind: 'submenu' as const,
            id: 'links',
            icon: Spline,
            label: t('menu.links'),
            items: links,
          },
        ]),
    ...(movable ? [move] : []),
    ...(named ? [rename] : []),
    ...(named && !isDevice(id) ? [cut, copy, duplicate] : []),
    ...(host !== undefined || domain !== undefined ? [paste] : []),
    ...(domain === undefined ? [] : [ungroup]),
    ...(session.getState().selection.size > 1 ? [spread] : []),
    frame,
    { kind: 'separator', id: 'before-delete' },
    remove,
  ];
}

/** Menu items that select the links of a shape. By keyboard, this is the only way to a link. */
function linkMenuItems(
  { links }: Scene,
  ids: readonly string[],
  onSelect: (link: string) => void,
): readonly MenuItem[] {
  return links
    .filter(
      ({ selectable, source, target }) =>
        selectable === true && (ids.includes(source) || ids.includes(target)),
    )
    .slice(0, mostLinks)
    .map((link) => ({
      id: link.id,
      label: link.ariaLabel ?? link.id,
      onSelect: () => onSelect(elementOfLine(link.id)),
    }));
}

function useActionMenuItem(id: ActionId): MenuItem {
  const action: ActionView = useAction(id);
  return {
    id,
    label: action.label,
    icon: action.icon,
    shortcut: action.shortcut,
    disabled: !action.enabled,
    destructive: id === 'delete-selection',
    onSelect: action.run,
  };
}
