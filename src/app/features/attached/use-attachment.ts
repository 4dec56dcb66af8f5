import { useStore } from 'zustand';
import { Attachment } from '../../store/attached/attachment.js';
import { useSlice } from '../../ui/app-context.js';

/** The connection to real nodes, or null. */
export function useAttachment(): Attachment | null {
  const watched = useSlice((state) => state.watched);
  return watched instanceof Attachment ? watched : null;
}

export function useView<Slice>(
  attachment: Attachment,
  selector: (state: ReturnType<Attachment['view']['getState']>) => Slice,
): Slice {
  return useStore(attachment.view, selector);
}
