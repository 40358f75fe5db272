import { Check, ChevronRight, Circle } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { ReactElement } from 'react';
import { cx } from './cx.ts';
import type { IconComponent } from './icon.ts';
import { Kbd } from './kbd.tsx';
import styles from './menu-items.module.css';

interface Entry {
  /** Unique among its siblings. */
  id: string;
  label: string;
  icon?: IconComponent | undefined;
  disabled?: boolean | undefined;
  testId?: string | undefined;
}

export interface MenuAction extends Entry {
  kind?: 'action' | undefined;
  /** A second line in a lighter colour, e.g. why the item is disabled. */
  note?: string | undefined;
  shortcut?: string | undefined;
  destructive?: boolean | undefined;
  onSelect: () => void;
  /** Called when the pointer or the keyboard reaches or leaves the item. */
  onHighlight?: ((isHighlighted: boolean) => void) | undefined;
}

export interface MenuCheckbox extends Entry {
  kind: 'checkbox';
  checked: boolean;
  shortcut?: string | undefined;
  onCheckedChange: (checked: boolean) => void;
}

export interface MenuRadioGroup {
  kind: 'radio-group';
  id: string;
  /** A heading above the options. */
  label?: string | undefined;
  value: string;
  options: readonly Entry[];
  /** Receives the `id` of the option chosen. */
  onValueChange: (id: string) => void;
}

export interface MenuSubmenu extends Entry {
  kind: 'submenu';
  items: readonly MenuItem[];
}

export type MenuItem =
  | MenuAction
  | MenuCheckbox
  | MenuRadioGroup
  | MenuSubmenu
  | { kind: 'separator'; id: string }
  | { kind: 'heading'; id: string; label: string };

function LeadingIcon({ icon: Icon }: { icon: IconComponent | undefined }): ReactElement {
  return <span className={styles['lead']}>{Icon && <Icon size={15} aria-hidden />}</span>;
}

function ActionMenuItem({ item }: { item: MenuAction }): ReactElement {
  return (
    <DropdownMenu.Item
      className={cx(styles['item'], item.destructive && styles['destructive'])}
      disabled={item.disabled ?? false}
      textValue={item.label}
      data-testid={item.testId}
      onSelect={item.onSelect}
      onFocus={() => item.onHighlight?.(true)}
      onBlur={() => item.onHighlight?.(false)}
    >
      <LeadingIcon icon={item.icon} />
      <span className={styles['label']}>
        {item.label}
        {item.note !== undefined && <span className={styles['note']}>{item.note}</span>}
      </span>
      {item.shortcut !== undefined && (
        <Kbd shortcut={item.shortcut} className={styles['shortcut']} />
      )}
    </DropdownMenu.Item>
  );
}

function CheckboxMenuItem({ item }: { item: MenuCheckbox }): ReactElement {
  return (
    <DropdownMenu.CheckboxItem
      className={styles['item']}
      disabled={item.disabled ?? false}
      checked={item.checked}
      data-testid={item.testId}
      onCheckedChange={item.onCheckedChange}
    >
      <span className={styles['lead']}>
        <DropdownMenu.ItemIndicator>
          <Check size={15} aria-hidden />
        </DropdownMenu.ItemIndicator>
      </span>
      <span className={styles['label']}>{item.label}</span>
      {item.shortcut !== undefined && (
        <Kbd shortcut={item.shortcut} className={styles['shortcut']} />
      )}
    </DropdownMenu.CheckboxItem>
  );
}

function RadioGroup({ item }: { item: MenuRadioGroup }): ReactElement {
  return (
    <>
      {item.label !== undefined && (
        <DropdownMenu.Label className={styles['heading']}>{item.label}</DropdownMenu.Label>
      )}
      <DropdownMenu.RadioGroup value={item.value} onValueChange={item.onValueChange}>
        {item.options.map(({ id, label, icon: Icon, disabled, testId }) => (
          <DropdownMenu.RadioItem
            key={id}
            value={id}
            className={styles['item']}
            disabled={disabled ?? false}
            data-testid={testId}
          >
            <span className={styles['lead']}>
              <DropdownMenu.ItemIndicator>
                <Circle size={8} fill="currentColor" aria-hidden />
              </DropdownMenu.ItemIndicator>
            </span>
            {Icon && <Icon size={15} aria-hidden />}
            <span className={styles['label']}>{label}</span>
          </DropdownMenu.RadioItem>
        ))}
      </DropdownMenu.RadioGroup>
    </>
  );
}

function Submenu({ item }: { item: MenuSubmenu }): ReactElement {
  return (
    <DropdownMenu.Sub>
      <DropdownMenu.SubTrigger
        className={styles['item']}
        disabled={item.disabled ?? false}
        data-testid={item.testId}
      >
        <LeadingIcon icon={item.icon} />
        <span className={styles['label']}>{item.label}</span>
        <ChevronRight size={14} className={styles['more']} aria-hidden />
      </DropdownMenu.SubTrigger>
      <DropdownMenu.Portal>
        <DropdownMenu.SubContent
          className={styles['menu']}
          sideOffset={2}
          alignOffset={-5}
          collisionPadding={6}
        >
          <MenuItems items={item.items} />
        </DropdownMenu.SubContent>
      </DropdownMenu.Portal>
    </DropdownMenu.Sub>
  );
}

export function MenuItems({ items }: { items: readonly MenuItem[] }): ReactElement {
  return (
    <>
      {items.map((item) => {
        switch (item.kind) {
          case 'separator':
            return <DropdownMenu.Separator key={item.id} className={styles['separator']} />;
          case 'heading':
            return (
              <DropdownMenu.Label key={item.id} className={styles['heading']}>
                {item.label}
              </DropdownMenu.Label>
            );
          case 'checkbox':
            return <CheckboxMenuItem key={item.id} item={item} />;
          case 'radio-group':
            return <RadioGroup key={item.id} item={item} />;
          case 'submenu':
            return <Submenu key={item.id} item={item} />;
          default:
            return <ActionMenuItem key={item.id} item={item} />;
        }
      })}
    </>
  );
}
