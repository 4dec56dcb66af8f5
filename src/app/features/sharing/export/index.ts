export { PictureExportForm } from './picture-export-form.js';
