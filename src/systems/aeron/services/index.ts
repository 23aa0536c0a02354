export { auction } from './auction.ts';
export {
  announceSale,
  auctionHouseProtocol,
  decodeBid,
  sendResponse,
  type Bid,
} from './auction-house-protocol.ts';
export { bidProtocol } from './bid-protocol.ts';
export { AbstractBoxOffice } from './box-office.ts';
