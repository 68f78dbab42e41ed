# Serves WATCHFIRED_DOMAIN on port 443 with a certificate from Let's Encrypt.
services:
  watchfire:
    network_mode: bridge # the image's user cannot bind port 443 on the host
    environment:
      WATCHFIRED_DOMAIN: ${WATCHFIRED_DOMAIN:?set it to the public hostname}
      WATCHFIRED_PUBLIC_LISTEN: "off"
    ports:
      - 443:7411/tcp
      - 7411:7411/tcp
      - 7411:7411/udp
