import type { PictureExportWords } from '../en/picture-export.js';

export const zhPictureExport: PictureExportWords = {
  title: '用于幻灯片的图片',
  subject: '内容',
  subjects: { all: '与屏幕一致', stage: '集群', log: '日志', 'space-time': '时空图' },
  svg: '保存为 SVG',
  png: '保存为 PNG',
  copy: '复制图片',
  note: '当前时刻的画面，1920 × 1080。SVG 可在 Inkscape 或 PowerPoint 中修改，文字仍可编辑。',
  saved: (name) => `已保存为 ${name}。`,
  copied: '已复制，可粘贴到幻灯片中。',
  failed: '这个浏览器无法生成这种文件。',
  clip: {
    between: (from, to) => `从${from}到${to}。`,
    length: (seconds, size) => `${seconds} 秒，${size === null ? '大小 …' : `约 ${size} MB`}`,
    tooLong: (max) => `短片会超过 ${max} 秒的上限。请缩短片段，或提高速度。`,
    from: '从此处开始',
    to: '到此处结束',
    wholeRun: '整个运行',
    format: '格式',
    formats: { gif: 'GIF', video: '视频' },
    make: '生成短片',
    stop: '停止',
  },
};
