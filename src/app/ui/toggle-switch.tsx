import type { ReactNode } from 'react';
import './toggle-switch.css';

interface Props {
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
  readonly disabled?: boolean;
  readonly className?: string;
  readonly children: ReactNode;
}

export function ToggleSwitch({ checked, onChange, disabled, className = '', children }: Props) {
  return (
    <label className={`toggle-switch ${className}`}>
      <input
        type="checkbox"
        role="switch"
        aria-checked={checked}
        checked={checked}
        disabled={disabled}
        onChange={({ target }) => onChange(target.checked)}
      />
      <span>{children}</span>
    </label>
  );
}
