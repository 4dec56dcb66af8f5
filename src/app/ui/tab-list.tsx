import type { KeyboardEvent } from 'react';
import { isVisible } from './is-visible.js';
import './tab-list.css';

interface Props<Name extends string> {
  readonly label: string;
  /** The prefix of the tabs' element ids, which have the form `<id>-<name>`. */
  readonly id: string;
  /** The id of the open panel, if any. */
  readonly controls?: string | undefined;
  /** The tabs in order: internal name and label. */
  readonly tabs: readonly (readonly [Name, string])[];
  readonly selected: Name;
  readonly onSelect: (name: Name) => void;
}

/** Tabs above their panel. One tab is in the tab order, and the arrow keys lead to the other visible ones. */
export function TabList<Name extends string>({
  label,
  id,
  controls,
  tabs,
  selected,
  onSelect,
}: Props<Name>) {
  return (
    <div className="tabs" role="tablist" aria-label={label}>
      {tabs.map(([name, text]) => (
        <button
          key={name}
          type="button"
          role="tab"
          id={`${id}-${name}`}
          className={`tab-${name}`}
          tabIndex={name === selected ? 0 : -1}
          aria-selected={name === selected}
          aria-controls={name === selected ? controls : undefined}
          onClick={() => onSelect(name)}
          onKeyDown={onKeyDown}
        >
          {text}
        </button>
      ))}
    </div>
  );
}

/** Moves the focus to a neighbouring tab. */
function onKeyDown(event: KeyboardEvent<HTMLButtonElement>): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const { currentTarget } = event;
  const tabs = [...(currentTarget.parentElement?.children ?? [])].filter(
    (tab): tab is HTMLElement => 'focus' in tab && isVisible(tab),
  );
  const to = tabIndexForKey(tabs.indexOf(currentTarget), tabs.length, event.key);
  if (to === null) return;
  event.preventDefault();
  tabs[to]?.focus();
  tabs[to]?.click();
}

/** The tab that a key leads to, or null for any other key. */
function tabIndexForKey(from: number, count: number, key: string): number | null {
  switch (key) {
    case 'ArrowRight':
      return (from + 1) % count;
    case 'ArrowLeft':
      return (from + count - 1) % count;
    case 'Home':
      return 0;
    case 'End':
      return count - 1;
    default:
      return null;
  }
}
