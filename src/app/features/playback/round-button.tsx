import type { ReactNode } from 'react';

/** A round button with an icon. Its name is available on hover and to screen readers. */
export function RoundIconButton({
  label,
  title = label,
  disabled = false,
  onClick,
  children,
}: {
  readonly label: string;
  /** The tooltip, if it differs from the name. */
  readonly title?: string;
  readonly disabled?: boolean;
  readonly onClick: () => void;
  readonly children: ReactNode;
}) {
  return (
    <button
      type="button"
      className="round"
      aria-label={label}
      title={title}
      disabled={disabled}
      onClick={onClick}
    >
      {children}
    </button>
  );
}
