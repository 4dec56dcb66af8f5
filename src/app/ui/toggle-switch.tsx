import type { ReactNode } from 'react';
import './toggle-switch.css';

interface Props {
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
  readonly disabled?: boolean;
  /** The id of an element that explains the switch. */
  readonly describedBy?: string;
  readonly className?: string;
  readonly children: ReactNode;
}

export function ToggleSwitch({
  checked,
  onChange,
  disabled,
  describedBy,
  className = '',
  children,
}: Props) {
  return (
    <label className={`toggle-switch ${className}`}>
      <input
        type="checkbox"
        role="switch"
        aria-checked={checked}
        aria-describedby={describedBy}
        checked={checked}
        disabled={disabled}
        onChange={({ target }) => onChange(target.checked)}
      />
      <span>{children}</span>
    </label>
  );
}
